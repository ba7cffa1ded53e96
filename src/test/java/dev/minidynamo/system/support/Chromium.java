package dev.minidynamo.system.support;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ColorScheme;

import dev.minidynamo.ExternalProgram;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The Chromium of this machine, without a window, whose pages tell what they asked of other hosts
 * and which mistakes their scripts made.
 */
public final class Chromium implements AutoCloseable {

    private static final double TIMEOUT_MILLIS = 45_000;

    private static final Map<String, String> NO_DOWNLOAD =
            Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1");

    /** The only rules whose result a theme can change. */
    private static final List<String> RULES_ABOUT_COLOURS =
            List.of("color-contrast", "link-in-text-block");

    private Playwright playwright;
    private Browser browser;
    private final List<String> foreignRequests = new CopyOnWriteArrayList<>();
    private final List<String> scriptErrors = new CopyOnWriteArrayList<>();
    private final List<String> brokenStreams = new CopyOnWriteArrayList<>();

    public Chromium() {
        PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT_MILLIS);
    }

    /**
     * Starts the browser for the first page. Without one, only tests that open a page are skipped.
     */
    private Browser browser() {
        if (browser == null) {
            BrowserType.LaunchOptions options =
                    new BrowserType.LaunchOptions()
                            .setExecutablePath(ExternalProgram.BROWSER.require())
                            .setChromiumSandbox(false);
            playwright = Playwright.create(new Playwright.CreateOptions().setEnv(NO_DOWNLOAD));
            browser = playwright.chromium().launch(options);
        }
        return browser;
    }

    /** A page of its own, with nothing kept from any other. */
    public Page open(String url, Browser.NewContextOptions options) {
        return open(url, options, page -> {});
    }

    /**
     * The same.
     *
     * @param prepare gets the page while it is still empty
     */
    public Page open(String url, Browser.NewContextOptions options, Consumer<Page> prepare) {
        BrowserContext context = browser().newContext(options);
        context.setDefaultTimeout(TIMEOUT_MILLIS);
        Page page = context.newPage();
        String host = URI.create(url).getHost();
        page.onRequest(request -> {
            if (!host.equals(URI.create(request.url()).getHost())) {
                foreignRequests.add(request.url());
            }
        });
        page.onPageError(scriptErrors::add);
        page.onDialog(dialog -> {
            if (dialog.type().equals("beforeunload")) {
                dialog.accept();
            } else {
                scriptErrors.add("A script opened a dialog: " + dialog.message());
                dialog.dismiss();
            }
        });
        page.onRequestFinished(request -> noteEnd(request, "the dashboard ended it"));
        page.onRequestFailed(request -> noteEnd(request, request.failure()));
        prepare.accept(page);
        page.navigate(url);
        return page;
    }

    private void noteEnd(Request request, String why) {
        boolean byThePage = why.equals("net::ERR_ABORTED");
        if (request.url().endsWith("/events") && !byThePage) {
            brokenStreams.add(why);
        }
    }

    public Page open(String url) {
        return open(url, new Browser.NewContextOptions());
    }

    /** What is to be seen of an element; each assertion waits for it. */
    public static LocatorAssertions seen(Locator element) {
        return PlaywrightAssertions.assertThat(element);
    }

    /** What the pages asked of any host but their own. */
    public List<String> foreignRequests() {
        return foreignRequests;
    }

    /** Errors that no script caught, and dialogs other than the question before leaving a page. */
    public List<String> scriptErrors() {
        return scriptErrors;
    }

    /** Why event streams ended that no page closed. */
    public List<String> brokenStreams() {
        return brokenStreams;
    }

    /** What axe finds on a page as it stands, in its light and its dark theme. */
    public static List<String> violations(Page page) {
        List<String> found = new ArrayList<>(violations(page, ColorScheme.LIGHT, axe(page)));
        found.addAll(violations(page, ColorScheme.DARK, axe(page).withRules(RULES_ABOUT_COLOURS)));
        return found;
    }

    private static AxeBuilder axe(Page page) {
        return new AxeBuilder(page)
                .setLegacyMode(true); // or else it opens a page of its own; we have no frames
    }

    private static List<String> violations(Page page, ColorScheme theme, AxeBuilder axe) {
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(theme));
        return axe.analyze().getViolations().stream()
                .map(rule -> theme + " " + rule.getId() + ": " + rule.getNodes())
                .toList();
    }

    /** Closes every page. */
    public void closePages() {
        if (browser != null) {
            List.copyOf(browser.contexts()).forEach(BrowserContext::close);
        }
    }

    @Override
    public void close() {
        if (browser != null) {
            browser.close();
            playwright.close();
        }
    }
}
