package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;
import static dev.minidynamo.system.support.Chromium.violations;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.FilePayload;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.KeyPage;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.bulk.KeyExport;
import dev.minidynamo.system.support.Chromium;
import dev.minidynamo.system.support.HostedProgram;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RunningProgram;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The page Keys in a browser, with 2,000 imported keys and n2 dead. Each test records what it means
 * to change, and at the end every key in {@code /kv} is compared with these records.
 */
class KeysPageIT {

    /**
     * A value, with one character for each byte; {@code expires} is null if the value does not
     * expire.
     */
    private record Value(String bytes, String type, String expires) {

        Value with(String text) {
            return new Value(bytesOf(text), type, expires);
        }
    }

    private static final int KEYS = 2_000;
    private static final String JSON = "application/json";
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String LINES = "\r\none\ntwo\r\n\tthree \rZoë</textarea>&amp;\r\n";
    private static final String SCRIPT =
            "<svg xmlns='http://www.w3.org/2000/svg' onload='alert(1)'/><script>alert(2)</script>";
    private static final String ODD = "odd/<img src=x onerror=alert(1)>\"'&+%#?{é}🦄";
    private static final NodeClient HTTP = NodeClient.ofCommand(null, Duration.ofSeconds(10));

    /** The value that each key must have at the end. The keys are percent-encoded. */
    private static final Map<String, Value> expected = new TreeMap<>();

    private static RealCluster cluster;
    private static Chromium chromium;
    private Page page;

    @BeforeAll
    static void start() throws IOException {
        cluster = RealCluster.hosted(3).flags("--ae-interval=1h").startWithDashboard();
        chromium = new Chromium();
        Path file = Files.write(cluster.folder().resolve("keys.jsonl"), lines());
        command("import", "--url=" + cluster.url("n1"), file.toString());
        // An import gives a time to live in whole seconds, so the times are read from the cluster.
        expected.replaceAll((key, value) ->
                value.expires == null
                        ? value
                        : new Value(value.bytes, value.type, stored(key).expires));
        assertThat(cluster.put("n1", "cart/ann", "milk, bread")).isEqualTo(204);
        assertThat(cluster.put("n3", "cart/ann", "milk, eggs")).isEqualTo(204);
        cluster.kill("n2");
        cluster.awaitDown("n1", "n2");
        cluster.awaitDown("n3", "n2");
    }

    private static List<String> lines() {
        expect("text/lines", LINES, TEXT);
        expect("text/empty", "", TEXT);
        expect("text/broken", "{\"a\":", JSON);
        expect("text/long", "0123456789abcde\n".repeat(1 << 16), TEXT);
        expect("page.html", SCRIPT, "text/html");
        expect("page.svg", SCRIPT, "image/svg+xml");
        for (String key : List.of(ODD, "twin", "twin ", "twin  ", "twin\u200B", "twin\n")) {
            expect(key, "of " + key, TEXT);
        }
        expected.put("text%2Flatin", new Value("Zoë", "text/plain; charset=ISO-8859-1", "soon"));
        expected.put("odd%2F%FF%00", new Value("bytes", TEXT, null));
        for (int i = 0; expected.size() < KEYS; i++) {
            String user = "user%%2F%03d%%2F".formatted(i);
            String profile =
                    "{\"id\":%d0000000000000000001,\"rate\":1.10,\"plan\":\"free\"}"
                            .formatted(i + 1);
            expected.put(user + "profile", new Value(profile, JSON, "soon"));
            expected.put(user + "avatar", new Value("\u0089PNG\0\u00ff" + i, "image/png", null));
            expected.put(user + "name", new Value("name " + i, "text/plain", null));
        }
        List<String> lines = new ArrayList<>();
        expected.forEach((key, value) -> {
            var line =
                    JsonMapper.shared()
                            .createObjectNode()
                            .put("keyEncoded", key)
                            .put("contentType", value.type);
            line.put("valueBase64", value.bytes.getBytes(ISO_8859_1));
            if (value.expires != null) {
                line.put(
                        "expiresAtMillis",
                        System.currentTimeMillis() + Duration.ofDays(7).toMillis());
            }
            lines.add(line.toString());
        });
        return lines;
    }

    @AfterAll
    static void end() {
        try {
            assertTheClusterHasExactlyTheExpectedKeysBytesTypesAndExpiries();
        } finally {
            chromium.close();
            cluster.close();
        }
    }

    private static void assertTheClusterHasExactlyTheExpectedKeysBytesTypesAndExpiries() {
        assertThat(read("?limit=10000").as(KeyPage.class).keys())
                .filteredOn(key -> !key.key().startsWith("cart/"))
                .hasSameSizeAs(expected.keySet());
        expected.entrySet().parallelStream()
                .forEach(key ->
                        assertThat(stored(key.getKey()))
                                .as(key.getKey())
                                .isEqualTo(key.getValue()));
    }

    @AfterEach
    void noScriptFailedOrOpenedADialog() {
        chromium.closePages();
        assertThat(chromium.foreignRequests()).isEmpty();
        assertThat(chromium.scriptErrors()).isEmpty();
    }

    @Test
    void keysAreFoundByPrefixAndByTheirPartsForwardsAndBack() {
        open("");
        rows().getByText("user/").click();
        seen(rows().first()).hasText("user/000/");
        seen(rows()).hasCount(25);
        page.locator("#next").click();
        page.locator("#next").click();
        seen(rows().first()).hasText("user/050/");
        seen(page.locator("#next")).isInViewport();
        page.locator("#previous").click();
        seen(rows().first()).hasText("user/025/");
        rows().first().click();
        seen(rows()).hasCount(3);
        seen(page.locator("#key-list .expiry")).hasText("expires in 6 d");
        rows().first().click();
        page.locator("#key h2").getByText("user/").click();
        seen(rows()).hasCount(25);

        find("user/*7/name");
        seen(rows().first()).hasText("user/007/name");
        page.locator("#next").click();
        seen(rows().first()).hasText("user/257/name");
        find("twin");
        seen(rows())
                .hasText(new String[] {"twin", "twin\\x0a", "twin␣", "twin␣␣", "twin\\u{200B}"});
        find("latin");
        page.getByText("Find *latin*").click();
        seen(rows()).hasText(new String[] {"text/latin"});
        seen(page.locator("#list-rows .beginning")).containsText("Zoë");
    }

    @Test
    void theAddressOfAKeyShowsThePageOfTheListThatHasIt() {
        PageHtml html = new PageHtml(cluster, "/keys?find=user/*/name&key=user/610/name");

        assertThat(html.select("#list-rows tr:first-child [aria-current]").text())
                .isEqualTo("user/610/name");
    }

    @Test
    void aListThatBeginsWithDeletedKeysShowsTheOthers() {
        for (int i = 0; i < 40; i++) {
            cluster.send("DELETE", cluster.url("n1") + "/kv/list-%02d".formatted(i), null);
        }
        cluster.send("PUT", cluster.url("n1") + "/kv/list-zz", "value", "Content-Type", TEXT);
        expect("list-zz", "value", TEXT);

        assertThat(new PageHtml(cluster, "/keys?prefix=list-").select("#list-rows a").eachText())
                .containsExactly("list-zz");
    }

    @Test
    void anEditKeepsTypeAndExpiryAndTheListKeepsItsPlace() {
        open("find=user/3*");
        page.setViewportSize(1400, 600);
        page.locator("#next").click();
        rows().getByText("user/316/name").click();
        seen(page.locator("#key-list [aria-current]")).isInViewport();
        rows().getByText("user/310/profile").click();
        String formatted =
                "{\n  \"id\": 3110000000000000000001,\n  \"rate\": 1.10,\n  \"plan\": \"free\"\n}";
        seen(editor()).hasValue(formatted);
        seen(page.locator("#key-expiry option:checked")).hasText("as before");

        editor().fill(formatted.replace("free", "tëam"));
        save("Saved.");

        change(
                "user/310/profile",
                "{\"id\":3110000000000000000001,\"rate\":1.10,\"plan\":\"tëam\"}");
        seen(rows().first()).hasText("user/308/name");
        seen(copyOn("n1").locator(".copy")).hasText("this value");
        seen(copyOn("n3").locator(".copy")).hasText("this value");
        seen(copyOn("n2")).containsText("unknown");
        seen(copyOn("n2")).containsText("A hint for it waits on");
        seen(page.locator("#key-copies .tag")).hasText("hint for n2: this value");
        assertThat(violations(page)).isEmpty();

        page.locator("#delete").click();
        seen(page.locator(".deletion")).containsText("Delete user/310/profile?");
        assertThat(violations(page)).isEmpty();
        page.locator(".deletion").getByText("Cancel").click();
        rows().getByText("user/311/name").click();
        page.locator("#delete").click();
        page.locator("#delete-confirmed").click();

        expected.remove("user%2F311%2Fname");
        seen(message()).hasText("Deleted user/311/name.");
        seen(rows().first()).hasText("user/308/name");
        seen(rows().getByText("user/311/name")).hasCount(0);
    }

    @Test
    void savingWithoutAnEditWritesNothing() {
        for (String key :
                List.of(
                        "text/lines",
                        "text/empty",
                        "text/broken",
                        "text/latin",
                        "text/long",
                        "user/001/profile",
                        "user/001/avatar",
                        ODD)) {
            openKey(key);
            save("Nothing has changed, so nothing was written.");
        }
    }

    @Test
    void editsKeepCharsetsAndLineEndsWithoutJavaScriptToo() {
        page =
                chromium.open(
                        cluster.dashboardUrl() + "/keys?key=text/latin",
                        new Browser.NewContextOptions().setJavaScriptEnabled(false));
        editor().fill("Zoë €");
        save("ISO-8859-1 cannot store");
        seen(editor()).hasValue("Zoë €");
        editor().fill("Zoë é");
        save("Saved.");
        expected.compute("text%2Flatin", (_, old) -> new Value("Zoë é", old.type, old.expires));

        rows().getByText("text/lines").click();
        editor().fill(editor().inputValue().replace("two", "2"));
        save("Saved.");
        change("text/lines", LINES.replace("two", "2"));

        find("odd/");
        rows().getByText("odd/\\xff\\x00").click();
        editor().fill("new bytes");
        save("Saved.");
        expected.compute("odd%2F%FF%00", (_, old) -> old.with("new bytes"));
    }

    @Test
    void invalidJsonAndAnotherClientsWriteArePointedOutAndTheTextStays() {
        openKey("user/400/profile");
        editor().fill("{\"mine\": }");
        save("This is not valid JSON at line 1");
        seen(message()).containsText("Nothing was saved. If you save it anyway, it keeps");
        seen(editor()).hasValue("{\"mine\": }");

        cluster.put("n3", "user/400/profile", "theirs");
        seen(copyOn("n1")).containsText("not what this page shows");
        seen(page.locator("#key-news")).containsText("n1 and n3 now have theirs");
        editor().fill("{\"mine\": 1}");
        save("This key was written since you opened it.");
        seen(page.locator(".stored .value")).hasText("theirs");
        seen(editor()).hasValue("{\"mine\": 1}");
        assertThat(cluster.get("n1", "user/400/profile")).isEqualTo("theirs");
        assertThat(violations(page)).isEmpty();
        seen(page.locator("#save")).hasText("Overwrite");
        save("Saved.");

        editor().fill("{");
        save("This is not valid JSON");
        page.getByText("Save anyway").click();
        seen(message().first()).hasText("Saved.");
        change("user/400/profile", "{");

        seen(page.locator("#key-news")).isEmpty();
        cluster.put("n3", "user/400/profile", "offered");
        page.locator("#key-news a").click();
        seen(editor()).hasValue("offered");

        page.locator("#delete").click();
        cluster.send(
                "PUT", cluster.url("n1") + "/kv/user/400/profile", "later", "Content-Type", TEXT);
        page.locator("#delete-confirmed").click();
        seen(message()).containsText("This key was written since you opened it.");
        expect("user/400/profile", "later", TEXT);
    }

    @Test
    void aNewKeyTakesTextOrAFileAndOverwritesNothingUnasked() throws IOException {
        open("prefix=new/");
        page.locator("#new-key").click();
        seen(page.locator("#key-name")).isFocused();
        page.keyboard().type("text ");
        editor().fill("a\nb");
        page.locator("#key-expiry").selectOption("other");
        page.locator("#key-seconds").fill("7200");
        assertThat(violations(page)).isEmpty();
        long earliest = System.currentTimeMillis() + 7_200_000;
        save("Saved.");
        String expires = stored("new%2Ftext%20").expires;
        assertThat(Long.parseLong(expires))
                .isBetween(earliest, System.currentTimeMillis() + 7_200_000);
        expected.put("new%2Ftext%20", new Value("a\nb", TEXT, expires));
        seen(page.locator("#key h2")).hasText("new/text␣");

        page.locator("#new-key").click();
        seen(page.locator("#key-name")).isFocused();
        page.locator("#key-name").fill("twin");
        save("This key already had a value.");

        byte[] file = new byte[1 << 20];
        file[7] = -1;
        open("new");
        page.locator("#key-name").fill("new/file");
        upload(new FilePayload("a.pdf", "application/pdf", new byte[file.length + 1]));
        save("The value is too large.");
        upload(new FilePayload("a.pdf", "application/pdf", file));
        page.locator("#key-name").fill("twin");
        save("This key already had a value.");
        seen(page.locator("#kept-file")).containsText("a.pdf, 1.0 MiB");
        open("new");
        page.locator("#key-name").fill("new/file");
        upload(new FilePayload("a.pdf", "application/pdf", file));
        page.locator("#key-expiry").selectOption("other");
        save("The time until expiry must be");
        page.locator("#key-expiry").selectOption("never");
        save("Saved.");
        expected.put(
                "new%2Ffile", new Value(new String(file, ISO_8859_1), "application/pdf", null));
        assertThat(download(page.getByText("Download")).path()).hasBinaryContent(file);
    }

    @Test
    void theBrowserAsksBeforeAnUnsavedTextIsLost() {
        openKey("user/401/name");
        List<String> dialogs = new ArrayList<>();
        page.onDialog(dialog -> dialogs.add(dialog.type()));
        rows().getByText("user/401/profile").click();
        page.waitForURL(url -> url.contains("profile"));
        assertThat(dialogs).isEmpty();

        editor().fill("not saved");
        assertThat(download(page.getByText("Download")).suggestedFilename()).isEqualTo("profile");
        rows().getByText("user/401/name").click();

        seen(editor()).hasValue("name 401");
        assertThat(dialogs).containsExactly("beforeunload");
    }

    @Test
    void theBrowserAsksBeforeATabIsClosedDuringASave() {
        openKey("user/410/name");
        List<String> dialogs = new ArrayList<>();
        page.onDialog(dialog -> dialogs.add(dialog.type()));
        editor().fill("first");
        save("Saved.");
        change("user/410/name", "first");
        editor().press("x");
        seen(message()).hasCount(0);
        List<Route> held = new ArrayList<>();
        page.route("**/keys?*", held::add);
        BoundingBox save = page.locator("#save").boundingBox();
        page.mouse().click(save.x + 9, save.y + 9);
        page.waitForCondition(() -> !held.isEmpty());
        assertThat(dialogs).isEmpty();

        page.close(new Page.CloseOptions().setRunBeforeUnload(true));

        page.context().waitForCondition(() -> !dialogs.isEmpty());
        assertThat(dialogs).containsExactly("beforeunload");
    }

    @Test
    void aKeptTextIsOfferedBesideAnyList() {
        openKey("user/411/name");
        editor().fill("typed with care");
        page.route("**/keys?*", route -> route.abort("connectionrefused"));
        page.locator("#save").click();
        page.waitForCondition(() -> !page.url().startsWith("http"));
        page.unrouteAll();

        page.navigate(cluster.dashboardUrl() + "/keys?prefix=user/&key=user/412/name");
        seen(editor()).hasValue("name 412");
        page.navigate(cluster.dashboardUrl() + "/keys?find=411&key=user/411/name");

        seen(editor()).hasValue("typed with care");
    }

    @Test
    void aFormThatIsSentTwiceIsNoConflict() {
        openKey("user/402/name");
        editor().fill("once");
        page.evaluate(
                "fetch(editor.action, {method: 'POST', body: new FormData(editor), redirect:"
                        + " 'manual'})");
        assertThat(cluster.get("n1", "user/402/name")).isEqualTo("once");
        save("Saved.");
        change("user/402/name", "once");
    }

    @Test
    void aConditionalSaveThatIsSentTwiceSaysThatTheValueIsStored() {
        openKey("user/406/name");
        editor().fill("once");
        page.locator("#if-unchanged").check();
        page.evaluate(
                "fetch(editor.action, {method: 'POST', body: new FormData(editor), redirect:"
                        + " 'manual'})");

        save("The key already has this value");

        seen(message()).not().containsText("Nothing was changed");
        change("user/406/name", "once");
    }

    @Test
    void nothingCanBeTypedDuringASlowSaveUnlessItIsStopped() {
        openKey("user/407/name");
        editor().fill("sent");
        // Playwright cannot look at a page that is being left, so the page reports by itself.
        page.evaluate(
                """
                addEventListener('keyup', ({ key }) => {
                  if (key !== 'Escape') return;
                  window.whileSaving = [editor.elements.value.value, saving.textContent];
                  stop();
                })\
                """);
        List<Route> held = new ArrayList<>();
        page.route("**/keys?*", held::add);
        BoundingBox text = editor().boundingBox();
        BoundingBox save = page.locator("#save").boundingBox();

        page.mouse().click(save.x + 9, save.y + 9);
        page.waitForCondition(() -> !held.isEmpty());
        page.mouse().click(text.x + 99, text.y + 99);
        page.keyboard().type("lost");
        page.keyboard().press("Escape");

        assertThat(page.waitForFunction("window.whileSaving").jsonValue())
                .isEqualTo(List.of("sent", "Saving…"));
        seen(page.locator("#saving")).isEmpty();
        page.unrouteAll();
        editor().click();
        page.keyboard().type(" and kept");
        save("Saved.");
        change("user/407/name", "sent and kept");
    }

    @Test
    void afterAConflictTheTextOrTheFileIsStoredWhicheverIsShown() {
        for (boolean script : List.of(true, false)) {
            String key = script ? "user/408/name" : "user/409/name";
            page =
                    chromium.open(
                            cluster.dashboardUrl() + "/keys?key=" + key,
                            new Browser.NewContextOptions().setJavaScriptEnabled(script));
            editor().fill("typed first");
            page.locator("#from-file").check();
            save("Choose a file.");
            upload(new FilePayload("a.pdf", "application/pdf", "file".getBytes(UTF_8)));
            cluster.send(
                    "PUT",
                    cluster.url("n1") + "/kv/" + key,
                    "theirs",
                    "Content-Type",
                    "text/plain");
            save("This key was written since you opened it.");
            seen(page.locator("#kept-file")).isVisible();
            seen(editor()).isHidden();
            if (script) {
                page.locator("#from-file").uncheck();
                seen(page.locator("#key-type")).hasValue("text/plain");
                page.locator("#from-file").check();
                seen(page.locator("#key-type")).hasValue("application/pdf");
            }

            page.locator("#from-file").uncheck();
            seen(page.locator("#kept-file")).isHidden();
            seen(editor()).hasValue("typed first");
            editor().fill("merged");
            save("Saved.");

            change(key, "merged");
        }
    }

    @Test
    void ofTwoChangesAtOnceOneIsRefused() {
        for (int user = 410; user < 416; user++) {
            String key = "user/" + user + "/name";
            openKey(key);
            List<?> pages =
                    (List<?>)
                            page.evaluate(
                                    """
                                    deletes => Promise.all(['one', 'two'].map(async text => {
                                      const body = new FormData(editor);
                                      body.set('value', text);
                                      const url = deletes && text === 'two' ? document.querySelector('#delete').href : editor.action;
                                      return (await fetch(url, {method: 'POST', body, redirect: 'manual'})).text();
                                    }))\
                                    """,
                                    user % 2 == 1);

            boolean firstHasWon = pages.getFirst().equals("");
            assertThat((String) pages.get(firstHasWon ? 1 : 0)).contains("Nothing was changed");
            if (firstHasWon || user % 2 == 0) {
                change(key, firstHasWon ? "one" : "two");
            } else {
                expected.remove(EncodedKey.encode(key));
            }
        }
    }

    @Test
    void aRefusedSaveDoesNotShowTheNoticeOfAnotherTab() {
        openKey("user/404/name");
        // As in a tab that has not followed its redirect yet, the notice stays in the session.
        editor().fill("of the other tab");
        page.evaluate(
                "fetch(editor.action, {method: 'POST', body: new FormData(editor), redirect:"
                        + " 'manual'})");
        editor().fill("of this tab");

        save("Nothing was changed.");

        seen(message()).hasCount(1);
        change("user/404/name", "of the other tab");
    }

    @Test
    void aTextComesBackAfterASaveThatDidNotReachTheDashboard() {
        openKey("user/403/name");
        editor().fill("first");
        save("Saved.");
        editor().fill("typed with care");
        page.locator("#key-type").fill("text/x-care");
        page.route("**/keys?*", route -> route.abort("connectionrefused"));
        page.locator("#save").click();
        page.waitForCondition(() -> !page.url().startsWith("http"));
        page.unrouteAll();
        cluster.put("n1", "user/403/name", "of another client");

        page.goBack();

        seen(editor()).hasValue("typed with care");
        seen(message()).containsText("has not confirmed your last Save");
        save("This key was written since you opened it.");
        save("Saved.");
        expect("user/403/name", "typed with care", "text/x-care");
        page.reload();
        seen(editor()).hasValue("typed with care");
        seen(message()).hasCount(0);
    }

    @Test
    void aSaveThatTheBrowserSendsAgainIsConfirmed() {
        openKey("user/405/name");
        editor().fill("sent twice");
        page.route("**/keys?*", route -> route.abort("connectionrefused"));
        page.locator("#save").click();
        page.waitForCondition(() -> !page.url().startsWith("http"));
        page.unrouteAll();

        page.reload();

        change("user/405/name", "sent twice");
        // The script would replace the notice as soon as the page has loaded.
        page.evaluate("new Promise(resolve => setTimeout(resolve))");
        seen(message()).hasText("Saved.");
    }

    @Test
    void aFileBringsItsOwnTypeAndAnyName() {
        for (boolean script : List.of(true, false)) {
            String key = "user/403/" + (script ? "avatar" : "name");
            page =
                    chromium.open(
                            cluster.dashboardUrl() + "/keys?key=" + key,
                            new Browser.NewContextOptions().setJavaScriptEnabled(script));
            upload(new FilePayload(script ? "a\\" : "a", "text/x-conf", "é".getBytes(UTF_8)));
            save("Saved.");
            expect(key, "é", "text/x-conf");
        }
        upload(new FilePayload("a\\", "a/b", new byte[1]));
        assertThat(
                        page.waitForResponse(
                                        response -> response.request().method().equals("POST"),
                                        page.locator("#save")::click)
                                .status())
                .isEqualTo(400);
    }

    @Test
    void timesAreInTheZoneOfTheBrowserAndTextsAreNotTranslated() {
        page =
                chromium.open(
                        cluster.dashboardUrl() + "/keys?key=user/404/profile",
                        new Browser.NewContextOptions().setTimezoneId("Asia/Tokyo"));
        Instant expiry =
                Instant.ofEpochMilli(Long.parseLong(stored("user%2F404%2Fprofile").expires));

        seen(page.locator(".facts"))
                .containsText(
                        "expires "
                                + DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss")
                                        .format(expiry.atZone(ZoneId.of("Asia/Tokyo"))));
        seen(page.locator("main")).not().containsText("UTC");
        assertThat(
                        page.locator("#key-value, #key h2 b, #list-rows a, .copy")
                                .evaluateAll("all => all.some(one => one.translate)"))
                .isEqualTo(false);
    }

    @Test
    void storedPagesNeverRun() {
        for (String key : List.of("page.html", "page.svg")) {
            openKey(key);
            seen(editor()).hasValue(SCRIPT);
            Download file = download(page.getByText("Download"));
            assertThat(file.suggestedFilename()).isEqualTo(key);
            assertThat(file.path()).hasContent(SCRIPT);
            page.locator("#delete").click();
            seen(page.locator(".stored .value")).hasText(SCRIPT);
        }
        openKey(ODD);
        seen(page.locator("#key h2")).hasText(ODD);
        seen(page.locator("main img")).hasCount(0);
        open("prefix=page.");
        seen(page.locator("#list-rows .beginning").first()).containsText(SCRIPT.substring(0, 39));
    }

    @Test
    void theSiblingsOfACartAreMergedOrDeleted() {
        openKey("cart/ann");
        page.setViewportSize(360, 740);
        seen(page.locator(".stored .value")).hasText(new String[] {"milk, bread", "milk, eggs"});
        seen(copyOn("n3").locator(".copy")).hasText("both values");
        seen(editor()).hasValue("milk, bread, milk, eggs");
        editor().fill("milk, bread, eggs");
        assertThat(violations(page)).isEmpty();
        assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(360);
        save("Saved.");
        assertThat(cluster.get("n3", "cart/ann")).isEqualTo("milk, bread, eggs");

        cluster.put("n3", "cart/ann", "tea");
        page.reload();
        page.getByText("Start from this one").last().click();
        seen(editor()).hasValue("tea");
        save("Saved.");
        assertThat(cluster.get("n3", "cart/ann")).isEqualTo("tea");

        cluster.put("n3", "cart/ann", "jam");
        page.locator("#delete").click();
        seen(page.locator(".deletion")).containsText("with both values?");
        page.locator("#delete-confirmed").click();
        seen(message()).hasText("Deleted cart/ann.");
        assertThat(cluster.get("n3", "cart/ann")).isNull();
    }

    @Test
    void lookingRepairsNothing() {
        cluster.send(
                "POST",
                cluster.url("n1") + "/internal/put",
                "{\"key\":\"user/500/name\",\"value\":\"bmV3\"}");
        expect("user/500/name", "new", "application/octet-stream");

        openKey("user/500/name");
        seen(editor()).hasValue("new");
        assertThat(download(page.getByText("Download")).path()).hasContent("new");
        page.reload();

        seen(page.locator("#list-rows tr:has([aria-current]) .beginning")).hasText("new");
        seen(copyOn("n3").locator(".note")).hasText("old");
        seen(copyOn("n3").locator(".copy")).hasText("name 500");
        cluster.get("n1", "user/500/name");
        seen(copyOn("n3").locator(".copy")).hasText("this value");
    }

    @Test
    void anExportIsTheFileOfTheCommand() throws IOException {
        open("prefix=user/1");

        Download export = download(page.locator("#export"));

        String printed = command("export", "--url=" + cluster.url("n3"), "--prefix=user/1");
        assertThat(export.suggestedFilename())
                .matches("keys-user-1-\\d{4}-\\d\\d-\\d\\d-without-n2\\.jsonl");
        assertThat(Files.readAllLines(export.path()))
                .hasSize(300)
                .isEqualTo(printed.lines().filter(line -> line.startsWith("{")).toList());
    }

    @Test
    void withOneNodeLeftExportsBreakOffVisiblyAndASaveKeepsItsText() throws IOException {
        String large = "x".repeat(100_000); // together more than the buffers of a connection hold
        IntStream.range(0, 120).parallel().forEach(i -> cluster.put("n1", "large/" + i, large));
        try (Socket first = stalledExport();
                Socket _ = stalledExport()) {
            open("prefix=twin");
            page.locator("#export").click();
            seen(message()).containsText("2 exports were running");

            cluster.kill("n3");

            String rest = new String(first.getInputStream().readAllBytes(), ISO_8859_1);
            assertThat(rest.stripTrailing())
                    .endsWith(KeyExport.BROKEN_OFF.strip()); // no last chunk
        }

        open("prefix=twin&key=twin");
        seen(message()).containsText("may be old or incomplete");
        seen(rows()).hasCount(5);
        seen(page.locator("#cluster-health")).containsText("writes are refused");
        editor().fill("my text");
        save("The cluster could not do this.");
        seen(message().first()).containsText("cannot reach");
        seen(message().first()).not().containsText("another node");
        seen(editor()).hasValue("my text");
        assertThat(cluster.log("agent")).doesNotContain("Exception");

        cluster.restart("n3");

        command("delete", "--url=" + cluster.url("n1"), "--prefix=large/", "--yes");
    }

    /** Begins an export, and stops reading it after its first bytes. */
    private static Socket stalledExport() throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(1 << 16);
        socket.setSoTimeout(60_000);
        socket.connect(
                new InetSocketAddress("127.0.0.1", URI.create(cluster.dashboardUrl()).getPort()));
        socket.getOutputStream()
                .write(
                        "GET /keys/export?prefix=large/ HTTP/1.1\r\nHost: localhost\r\n\r\n"
                                .getBytes(UTF_8));
        assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
        return socket;
    }

    private void open(String query) {
        String url = cluster.dashboardUrl() + "/keys?" + query;
        if (page == null) {
            page = chromium.open(url);
        } else {
            page.navigate(url);
        }
    }

    private void openKey(String key) {
        open("key=" + EncodedKey.encode(key));
    }

    private void find(String prefix) {
        page.locator("#prefix").fill(prefix);
        page.locator("#prefix").press("Enter");
    }

    private void save(String answer) {
        page.waitForResponse(
                response -> response.request().method().equals("POST"),
                page.locator("#save")::click);
        seen(message().first()).containsText(answer);
        // Waits for the script of the next form, which moves the caret and watches the file input.
        page.waitForLoadState();
    }

    private void upload(FilePayload file) {
        page.locator("#from-file").check();
        page.locator("#key-file").setInputFiles(file);
    }

    private Download download(Locator link) {
        return page.waitForDownload(link::click);
    }

    private Locator rows() {
        return page.locator("#list-rows a");
    }

    private Locator editor() {
        return page.locator("#key-value");
    }

    private Locator message() {
        return page.locator("#key .message");
    }

    private Locator copyOn(String node) {
        return page.locator("#key-copies [data-node=" + node + "]");
    }

    private static String bytesOf(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    private static void expect(String key, String text, String type) {
        expected.put(EncodedKey.encode(key), new Value(bytesOf(text), type, null));
    }

    /** Records that a key must now have this text, and still its previous type and expiry. */
    private static void change(String key, String text) {
        expected.compute(EncodedKey.encode(key), (_, old) -> old.with(text));
    }

    private static Value stored(String encodedKey) {
        NodeClient.Response answer = read("?key=" + encodedKey);
        return new Value(
                new String(answer.bytes(), ISO_8859_1),
                answer.header("Content-Type"),
                answer.header("Dynamo-Expires"));
    }

    private static NodeClient.Response read(String query) {
        try {
            return HTTP.send(
                    "GET",
                    cluster.url("n3"),
                    "/kv" + query,
                    null,
                    Map.of(),
                    Duration.ofSeconds(30));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a command of the program, and returns what it has printed. */
    private static String command(String... arguments) throws IOException {
        Path log = cluster.folder().resolve(arguments[0] + ".log");
        RunningProgram process = HostedProgram.start(List.of(arguments), log);
        cluster.await("the command has ended", Duration.ofMinutes(3), () -> !process.isAlive());
        assertThat(process.exitStatus()).as(Files.readString(log)).isZero();
        return Files.readString(log);
    }
}
