package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What a person does on the node's page, by keyboard. Each step waits for what it needs. */
record PageUser(Browser browser) {

    static String element(String selector) {
        return "document.querySelector(\"" + selector + "\")";
    }

    String text(String selector) {
        return browser.evaluate(element(selector) + ".innerText");
    }

    void sees(String selector, String... parts) {
        await(selector)
                .atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(text(selector)).contains(parts));
    }

    /** The first button or link within the selector whose accessible name starts so. */
    void press(String selector, String label) {
        activate(
                "[...%s.querySelectorAll('button:not([aria-busy=true]), a')].find(it => (it.ariaLabel ?? it.innerText).startsWith('%s'))"
                        .formatted(element(selector), label));
    }

    /** @param element a script that finds it */
    void activate(String element) {
        focus(element);
        browser.press("Enter");
    }

    private void focus(String element) {
        PageIT.shows(browser, "(" + element + "?.focus(), document.activeElement === " + element + ")", "true");
        browser.awaitPaint();
    }

    void fill(String selector, String text) {
        focus(element(selector));
        browser.evaluate("document.activeElement.select()");
        browser.paste(text);
    }

    /** Clicks a checkbox, or a {@code summary}. */
    void toggle(String selector) {
        focus(element(selector));
        browser.evaluate("document.activeElement.click()");
    }

    void seesValue(String selector, String value) {
        PageIT.shows(browser, element(selector) + "?.value", value);
    }

    void submit(String selector, String text) {
        fill(selector, text);
        browser.press("Enter");
    }

    String createLink() {
        press("#share-panel", "Create link");
        return link();
    }

    /** Of what was just shared, once it works. */
    String link() {
        sees("#share-panel .state:is(.good, .warn)", " ");
        return text("#share-panel .secret code");
    }

    void get(String target) {
        submit("#get-panel textarea", target);
    }

    /** Saves what {@link #get} found in a new folder below this one. */
    Path download(Path parent, String expectedName) throws IOException {
        Path folder = Files.createTempDirectory(parent, "downloads");
        browser.saveDownloadsIn(folder);
        press(".found", "Download");
        Path file = folder.resolve(expectedName);
        await(expectedName)
                .atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(file).isNotEmptyFile());
        return file;
    }

    /** Checks the view for accessibility and overflow, narrow and dark, then wide and light, and saves a picture of each. */
    void review(String view) throws IOException {
        for (String scheme : List.of("dark", "light")) {
            browser.preferScheme(scheme);
            browser.resize(scheme.equals("dark") ? 390 : 1_400, 1_000);
            browser.screenshot(Path.of("target", "view-" + view + "-" + scheme + ".png"));
            assertThat(browser.accessibilityViolations())
                    .as("%s, %s", view, scheme)
                    .isEmpty();
            PageIT.shows(
                    browser,
                    "[...document.querySelectorAll('html, dialog')].some(it => it.scrollWidth > it.clientWidth)",
                    "false");
        }
    }
}
