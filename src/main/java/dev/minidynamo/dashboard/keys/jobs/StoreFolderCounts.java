package dev.minidynamo.dashboard.keys.jobs;

import dev.minidynamo.dashboard.keys.KeyCount;
import dev.minidynamo.dashboard.keys.KeyListService;
import dev.minidynamo.dashboard.keys.KeyListing;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.keys.KeysException;

import org.springframework.stereotype.Component;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Says how many keys the store has in the folders of a file, for the preview of an import. */
@Component
public class StoreFolderCounts {

    /** The most pages of the list that are requested. Each one makes every node scan its index. */
    private static final int MAX_PAGES = 4;

    /**
     * The number of keys in a folder of the store. {@code certain} has the same meaning as in
     * {@link KeyCount}.
     */
    public record Count(long keys, boolean certain) {

        static Count of(KeyCount count) {
            return new Count(count.tally().keys(), count.certain());
        }

        Count minus(Count part) {
            return new Count(Math.max(0, keys - part.keys), certain && part.certain);
        }
    }

    private final KeyListService lists;

    StoreFolderCounts(KeyListService lists) {
        this.lists = lists;
    }

    /** Returns the counts by the names of the folders, without those that are not known. */
    Map<String, Count> of(FileFolders file) {
        Map<String, Count> counts = new HashMap<>();
        Set<String> names = file.all().keySet();
        String within = file.within();
        try {
            KeyCount own =
                    within.isEmpty()
                            ? null
                            : lists.list(KeysAddress.ALL_KEYS.list(KeysAddress.ofBytes(within)))
                                    .total();
            if (!names.equals(Set.of(within)) || within.isEmpty()) {
                countTop(names, counts);
            }
            if (own != null) {
                String around =
                        names.contains(FileFolders.topOf(within))
                                ? FileFolders.topOf(within)
                                : FileFolders.OTHERS;
                counts.computeIfPresent(around, (_, all) -> all.minus(Count.of(own)));
                counts.put(within, Count.of(own));
            }
        } catch (KeysException noNode) {
            counts.clear();
        }
        return counts;
    }

    /**
     * Counts the keys in the top-level folders by paging through the list. The list has folders
     * before keys, so the loop ends at the first key outside any folder. A folder with one key is
     * listed as that key.
     */
    private void countTop(Set<String> names, Map<String, Count> counts) {
        KeysAddress address = KeysAddress.ALL_KEYS;
        for (int page = 0; page < MAX_PAGES; page++) {
            KeyListing listing = lists.list(address);
            KeyCount total = listing.total();
            if (total == null) {
                return;
            }
            String name = FileFolders.OTHERS;
            for (KeyListing.Row row : listing.rows()) {
                name = FileFolders.topOf(FileFolders.text(row.key().bytes()));
                if (names.contains(name) && !name.equals(FileFolders.OTHERS)) {
                    counts.put(name, Count.of(row.count()));
                }
            }
            if (listing.next() == null
                    || (name.equals(FileFolders.OTHERS) && !listing.rows().isEmpty())) {
                counts.put(
                        FileFolders.OTHERS,
                        counts.values().stream().reduce(Count.of(total), Count::minus));
                names.forEach(absent -> counts.putIfAbsent(absent, new Count(0, total.certain())));
                return;
            }
            address = address.next(listing.next());
        }
    }
}
