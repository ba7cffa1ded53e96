package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;

import dev.minidynamo.system.support.Chromium;

/** The dashboard as a person uses it, in one page of a browser. */
record DashboardPage(Page page) {

    /**
     * Opens the dashboard, waits until its event stream is connected, and switches "All controls"
     * on.
     */
    static DashboardPage live(Chromium chromium, String url, Browser.NewContextOptions options) {
        Page page = chromium.open(url + "/", options);
        seen(page.locator("#stream")).hasAttribute("data-state", "live");
        page.keyboard().press("m"); // unlike a click, it leaves the focus where it is
        seen(page.locator("#everything")).isChecked();
        return new DashboardPage(page);
    }

    Locator find(String selector) {
        return page.locator(selector);
    }

    /** Returns the visible elements that match a selector. */
    Locator visible(String selector) {
        return page.locator(selector + " >> visible=true");
    }

    Locator labelled(String label) {
        return page.getByLabel(label);
    }

    Locator card(String node) {
        return find("#node-" + node);
    }

    /** Returns the cell of the table that shows what a node has of a key. */
    Locator cell(String key, String node) {
        return find("#copies [data-key='" + key + "'] [data-node=" + node + "]");
    }

    Locator result() {
        return find("#console-result");
    }

    void isIn(String node, String condition) {
        seen(card(node)).hasAttribute("data-condition", condition);
    }

    /** Sends a get, put or delete through the console, and waits until it is answered. */
    void operate(String operation, String key, String value) {
        find("#console-key").fill(key);
        find("#console-value").fill(value);
        find("#console-form button[value=" + operation + "]").press("Enter");
        answered("#console-result");
    }

    /** Like {@link #operate}, and asserts that the request has succeeded. */
    void succeed(String operation, String key, String value) {
        operate(operation, key, value);
        seen(result().locator(".outcome")).hasAttribute("data-good", "true");
    }

    /** Chooses a key without reading it, on a cluster of three with all controls. */
    void lookUp(String key) {
        find("#console-key").fill(key);
        find("#show-key").press("Enter");
        seen(find("#lookup-result .facts b")).hasText(key);
        seen(find("#lookup-result tbody tr")).hasCount(3);
    }

    /**
     * Waits until an element is no longer busy. Until then, it shows the result of an earlier
     * request.
     */
    private void answered(String place) {
        seen(find(place + "[aria-busy]")).hasCount(0);
    }

    /** Cuts or slows a link with the form, leaving its other fields at their defaults. */
    void disturb(String kind, String a, String b, int seconds) {
        find(".link-form select[name=a]").selectOption(a);
        find(".link-form select[name=b]").selectOption(b);
        find(".link-form input[name=seconds]").fill(Integer.toString(seconds));
        find(".link-form button[value=" + kind + "]").click();
    }

    void press(String... keys) {
        for (String key : keys) {
            page.keyboard().press(key);
        }
    }

    /** Tells a page that its tab is hidden, or visible again. */
    static void hide(Page page, boolean hidden) {
        page.evaluate(
                "hidden => { Object.defineProperty(document, 'hidden', {configurable: true, value:"
                        + " hidden}); document.dispatchEvent(new Event('visibilitychange')); }",
                hidden);
    }

    /** Returns the texts with this word in them that a browser would translate. */
    static Object translatable(Page page, String word) {
        return page.evaluate(
                """
                word => [...document.querySelectorAll('body *')]
                  .filter(element => !element.closest('[translate=no]'))
                  .flatMap(element => [...element.childNodes].map(node => node.data))
                  .filter(text => text?.includes(word))\
                """,
                word);
    }

    /** Returns how many requests of the traffic have succeeded. */
    int succeededRequests() {
        return Integer.parseInt(find(".traffic span").textContent().split(" ")[0]);
    }

    /** Waits until a page has shown its next sample. */
    static void awaitSample(Page page) {
        page.evaluate(
                "import('/js/bus.js').then(({ on }) => new Promise(shown => on('delta', ({ sample"
                        + " }) => sample && shown())))");
    }
}
