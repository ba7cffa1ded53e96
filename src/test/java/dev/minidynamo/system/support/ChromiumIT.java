package dev.minidynamo.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;

import org.junit.jupiter.api.Test;

/**
 * Tests that the accessibility check finds violations. All other tests expect no violations, so
 * they would pass even if the check were broken.
 */
class ChromiumIT {

    private static final String PAGE =
            """
            <!doctype html><html lang="en"><title>Faults</title>
            <style>@media (prefers-color-scheme: dark) { h1 { color: #eee; transition: color 60s } }</style>
            <main><h1>Pale in the dark theme</h1><button></button></main>
            """;

    @Test
    void axeFindsViolationsInBothThemes() {
        Route.FulfillOptions answer =
                new Route.FulfillOptions().setContentType("text/html").setBody(PAGE);
        try (Chromium chromium = new Chromium()) {
            Page page =
                    chromium.open(
                            "http://127.0.0.1:" + RealFolder.freePorts(1).getFirst(),
                            new Browser.NewContextOptions(),
                            empty -> empty.route("**", route -> route.fulfill(answer)));

            assertThat(Chromium.violations(page))
                    .map(text -> text.substring(0, text.indexOf(':')))
                    .containsExactly("LIGHT button-name", "DARK color-contrast");
        }
    }
}
