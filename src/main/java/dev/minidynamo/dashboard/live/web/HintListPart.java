package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.HintPage;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.console.ConsoleService;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.live.ValueLabel;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.util.ConcurrentLruCache;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.servlet.ModelAndView;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The list of the hints that one node keeps for another. */
@Controller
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

    /** {@code hintList} is null if no list is open. */
    record Hints(@Nullable Listing hintList, DisplayFormat words) {}

    private static final DisplayFormat WORDS = new DisplayFormat();

    /** A node reads each listed hint from its disk, so it is asked less often than for a sample. */
    private static final long REFRESH_MILLIS = 2_000;

    /** A slow node must not hold back the rest of the page for longer. */
    private static final long MAX_WAIT_MILLIS = 300;

    /** One for each page that can be open. */
    private static final int MAX_LISTS = 100;

    private final ConsoleService console;

    /** The last request for each open list. Pages that show the same list share it. */
    private final ConcurrentLruCache<Query, CompletableFuture<Listing>> requests =
            new ConcurrentLruCache<>(MAX_LISTS, this::request);

    HintListPart(ConsoleService console) {
        this.console = console;
    }

    @GetMapping("/hints")
    ModelAndView show(Query query) {
        return now(query).view();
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
        CompletableFuture<Listing> last = requests.get(query);
        if (last.isCompletedExceptionally()
                || (last.isDone()
                        && System.currentTimeMillis() - last.join().atMillis() >= REFRESH_MILLIS)) {
            requests.remove(query);
        }
        return requests.get(query)
                .thenApply(listing -> Optional.of(fragment(listing)))
                .completeOnTimeout(Optional.empty(), MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    private static Fragment fragment(@Nullable Listing listing) {
        return new Fragment("parts/hints", "hints-result", new Hints(listing, WORDS));
    }

    private CompletableFuture<Listing> request(Query query) {
        return CompletableFuture.supplyAsync(
                () -> list(query), Thread.ofPlatform().daemon().name("hint-list")::start);
    }

    private Listing list(Query query) {
        try {
            HintPage page = console.listHints(query.keeper(), query.target(), query.from());
            List<ListedHint> hints =
                    page.hints().stream()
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
