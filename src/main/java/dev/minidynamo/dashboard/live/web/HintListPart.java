package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.HintPage;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.console.ConsoleService;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The list of the hints that one node keeps for another. */
@Component
class HintListPart {

    /** A page of the hints that the node {@code keeper} keeps for the node {@code target}. */
    public record Query(String keeper, String target, String from) {

        public Query {
            keeper = Objects.requireNonNullElse(keeper, "");
            target = Objects.requireNonNullElse(target, "");
            from = Objects.requireNonNullElse(from, "0");
        }
    }

    /** One line of the list of hints. */
    public record ListedHint(EncodedKey key, List<ValueLabel> values, long writtenMillis) {

        static ListedHint of(HintPage.Entry hint) {
            return new ListedHint(
                    EncodedKey.of(Key.of(hint.key())),
                    ValueLabel.of(hint.cell()),
                    hint.cell().version().wallMillis());
        }
    }

    /**
     * The answer to a query.
     *
     * @param next the cursor of the next page; null on the last one
     * @param problem why the node has not listed its hints; usually empty
     */
    public record Listing(
            Query query,
            List<ListedHint> hints,
            @Nullable Integer next,
            String problem,
            long atMillis) {}

    /** The model of the fragment. {@code hintList} is null if no list is open. */
    record Hints(@Nullable Listing hintList, DisplayFormat words) {}

    private static final DisplayFormat WORDS = new DisplayFormat();

    private final ConsoleService console;
    private final RecentAnswers<Query, Listing> lists = new RecentAnswers<>(this::list);

    HintListPart(ConsoleService console) {
        this.console = console;
    }

    /** Asks the node, and waits for its answer. */
    Fragment now(Query query) {
        return fragment(query.keeper().isEmpty() ? null : list(query));
    }

    /** Returns a recent list for an open page, or nothing while the node is slow to answer. */
    Optional<Fragment> recent(Query query) {
        if (query.keeper().isEmpty()) {
            return Optional.of(fragment(null));
        }
        return lists.to(query).map(HintListPart::fragment);
    }

    private static Fragment fragment(@Nullable Listing listing) {
        return new Fragment("parts/hints", "hints-result", new Hints(listing, WORDS));
    }

    private Listing list(Query query) {
        try {
            HintPage page = console.listHints(query.keeper(), query.target(), query.from());
            List<ListedHint> hints =
                    page.hints().stream()
                            .filter(hint -> hint.role() == null)
                            .map(ListedHint::of)
                            .sorted(Comparator.comparingLong(ListedHint::writtenMillis).reversed())
                            .toList();
            return new Listing(query, hints, page.cursor(), "", System.currentTimeMillis());
        } catch (IOException e) {
            return new Listing(
                    query,
                    List.of(),
                    null,
                    String.valueOf(e.getMessage()),
                    System.currentTimeMillis());
        }
    }
}
