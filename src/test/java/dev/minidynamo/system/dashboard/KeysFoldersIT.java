package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;
import static dev.minidynamo.system.support.Chromium.violations;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.KeyPage;
import dev.minidynamo.dashboard.cluster.DisplayFormat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Folders, imports and deletions on the page Keys, and its questions while the network is split.
 */
class KeysFoldersIT extends DashboardFixture {

    /**
     * The number of rows of the imported table. With this many, the file is uploaded in more than
     * one part.
     */
    private static final int ROWS = 3_000;

    private Page page;

    @AfterEach
    void noExceptionWasLogged() {
        assertThat(cluster.log("agent")).doesNotContain("Exception");
    }

    @Test
    void aTableIsImportedWhileN2IsDeadWhichThenCatchesUpAndItsFolderIsDeleted() {
        cluster.put("n1", "towns/0001", "old");
        cluster.put("n1", "township", "stays");
        cluster.kill("n2");
        cluster.awaitDown("n1", "n2");
        String table =
                "Towns of Europe\r\nname;Code;note\r\n"
                        + IntStream.range(0, ROWS)
                                .mapToObj(i -> "Köln;%04d;%s\r\n".formatted(i, "x".repeat(400)))
                                .collect(Collectors.joining());
        page = chromium.open(cluster.dashboardUrl() + "/keys");

        page.locator("#import").click();
        seen(page.locator("#choose")).containsText("up to 256.0 MiB");
        page.waitForLoadState(); // the page's script sends the file
        assertThat(violations(page)).isEmpty();
        page.locator("#import-file")
                .setInputFiles(
                        new FilePayload(
                                "towns.csv",
                                "text/csv",
                                table.getBytes(StandardCharsets.ISO_8859_1)));
        seen(page.locator("#question")).containsText("line 3 has bytes that are not UTF-8");
        seen(page.locator("#start-import")).isDisabled();
        page.getByText("Read the charset that Windows").click();
        seen(page.locator("#first-keys tbody tr").first())
                .containsText("towns/0000 {\"name\":\"Köln\",\"Code\":\"0000\"");
        seen(page.locator("#import-folders tbody"))
                .containsText(Pattern.compile("replaces up to (about )?1.value"));
        assertThat(violations(page)).isEmpty();
        assertThat(listed("towns/")).hasSize(1);

        page.locator("#start-import").click();
        seen(page.locator("#job .message"))
                .containsText("Stored 3,000 keys. Line 2 is the header. Lines left out" + " above");
        assertThat(violations(page)).isEmpty();
        List<KeyPage.Entry> stored = listed("towns/");
        assertThat(stored).hasSize(ROWS);
        assertThat(cluster.get("n3", "towns/0001")).startsWith("{\"name\":\"Köln\"");

        page.locator("#show-keys").click();
        page.getByText("All keys").click();
        String bytes =
                DisplayFormat.bytes(stored.stream().mapToLong(KeyPage.Entry::valueBytes).sum());
        countUntil("towns/ 3,000 " + bytes + " .* 3,000 –\\s*3,000 missed 3,000");
        assertThat(violations(page)).isEmpty();
        seen(page.locator("#memory [data-node=n1]"))
                .hasText(Pattern.compile("[\\d.]+.KiB of.[\\d.]+.[MG]iB"));
        seen(page.locator("#free-disk [data-node=n1]"))
                .containsText(
                        DisplayFormat.bytes(cluster.folder().toFile().getTotalSpace())
                                .replace(' ', '\u00a0'));

        Page live = chromium.open(cluster.dashboardUrl() + "/");
        seen(live.locator("[data-figure='n1.memory']"))
                .containsText(
                        DisplayFormat.bytes(
                                        cluster.json("n1", "/debug/status")
                                                .at("/store/indexBytesMost")
                                                .asLong())
                                .replace(' ', '\u00a0'));
        seen(live.locator("[data-figure='n1.free-disk']")).containsText(" of");
        live.close();

        cluster.restart("n2");
        countUntil("towns/ 3,000 " + bytes + " .* 3,000 3,000 3,000");
        page.setViewportSize(360, 740);
        assertThat(violations(page)).isEmpty();
        assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(360);

        cluster.kill("n3");
        cluster.awaitDown("n1", "n3");
        folder().getByRole(AriaRole.LINK).click();
        page.locator("#delete-folder").click();
        seen(page.locator(".deletion")).containsText("Delete 3,000 keys in towns/?");
        assertThat(violations(page)).isEmpty();
        cluster.put("n1", "towns/later", "stays");
        page.getByLabel("Delete although n3 cannot be heard").check();
        page.locator("#delete-folder-confirmed").click();
        seen(page.locator("#job .message")).containsText("Deleted 3,000 keys. Kept 1 key");
        assertThat(listed("town"))
                .extracting(KeyPage.Entry::key)
                .containsExactly("towns/later", "township");
    }

    @Test
    void aWriteOnTheOtherSideOfASplitIsNotReplacedUnasked() {
        Stream.of("saved", "deleted", "gone")
                .forEach(key ->
                        assertThat(cluster.put("n1", "split/" + key + "?w=3", "soup"))
                                .isEqualTo(204));
        control("split");
        try {
            cluster.awaitDown("n2", "n1");
            page = chromium.open(cluster.dashboardUrl() + "/keys?prefix=split/");
            seen(page.locator(".lede")).containsText("n1");
            Stream.of("saved", "deleted", "new")
                    .forEach(key ->
                            assertThat(cluster.put("n1", "split/" + key + "?w=1", "cake"))
                                    .isEqualTo(204));
            cluster.send("DELETE", cluster.url("n2") + "/kv/split/gone", null);
            String question = "n1 had a newer write of this key, which n2 had not read: “cake”.";

            page.reload();
            seen(page.locator("#key-list tbody a"))
                    .hasText(new String[] {"split/deleted", "split/new", "split/saved"});
            page.getByText("split/saved").click();
            page.locator("#key-value").fill("stew");
            page.locator("#save").click();
            seen(page.locator("#key .message")).containsText(question);
            assertThat(cluster.get("n2", "split/saved")).isEqualTo("soup");
            page.getByText("Overwrite").click();
            seen(page.locator("#key .message")).hasText("Saved.");

            page.locator("#new-key").click();
            seen(page.locator("#key-name")).isFocused();
            page.locator("#key-name").fill("split/new");
            page.locator("#save").click();
            seen(page.locator("#key .message")).containsText(question);

            page.navigate(cluster.dashboardUrl() + "/keys?key=split/deleted&delete");
            page.locator("#delete-confirmed").click();
            seen(page.locator("#key .message")).containsText(question);
            page.locator("#delete-confirmed").click();
            seen(page.locator("#key .message")).hasText("Deleted split/deleted.");
        } finally {
            cluster.heal();
        }
        assertThat(cluster.get("n1", "split/saved?r=3")).isEqualTo("stew");
        assertThat(cluster.get("n1", "split/new?r=3")).isEqualTo("cake");
        assertThat(cluster.get("n1", "split/deleted?r=3")).isNull();
    }

    @Test
    void aFolderIsDeletedInASplitOnlyIfTheUserConfirmsThat() {
        assertThat(cluster.put("n1", "apart/a?w=3", "old")).isEqualTo(204);
        String question = cluster.dashboardUrl() + "/keys?prefix=apart/&deleteFolder";
        page = chromium.open(question);
        seen(page.locator("#although")).hasCount(0);
        control("split");
        try {
            cluster.awaitDown("n2", "n1");
            seen(page.locator("#node-n1")).hasAttribute("data-condition", "cut-off");
            assertThat(cluster.put("n1", "apart/a?w=1", "new")).isEqualTo(204);

            page.locator("#delete-folder-confirmed").click();
            seen(page.locator("#job .message")).containsText("because n1 could not be heard");
            assertThat(cluster.get("n2", "apart/a")).isEqualTo("old");

            page.navigate(question);
            seen(page.locator("#unheard")).containsText("n1 cannot be heard. An export lacks");
            seen(page.locator(".deletion:invalid")).isVisible();
            assertThat(violations(page)).isEmpty();
            page.locator("#although").check();
            page.locator("#delete-folder-confirmed").click();
            seen(page.locator("#job .message")).containsText("Deleted 1 key.");
        } finally {
            cluster.heal();
        }
    }

    private static void control(String action) {
        assertThat(post("/control/" + action).statusCode()).isLessThan(400);
    }

    private Locator folder() {
        return page.locator("#key-list [data-folder]")
                .filter(new Locator.FilterOptions().setHasText("towns/"));
    }

    private void countUntil(String row) {
        cluster.await(
                "the row of the folder is " + row,
                () -> {
                    page.locator("#count-again").click();
                    page.waitForLoadState();
                    return folder().innerText().strip().replaceAll("\\s+", " ").matches(row);
                });
    }

    private static List<KeyPage.Entry> listed(String prefix) {
        return JsonMapping.MAPPER
                .treeToValue(cluster.json("n1", "/kv?limit=10000&prefix=" + prefix), KeyPage.class)
                .keys();
    }
}
