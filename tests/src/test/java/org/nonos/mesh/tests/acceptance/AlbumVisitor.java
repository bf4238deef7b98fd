package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Looks at the album of {@link Photos} for {@link WebLinkIT}, which has opened it at a phone's size. */
record AlbumVisitor(Browser phone, PageUser user) {
    private static String tile(String name) {
        return PageUser.element(".grid a[title='" + name + "']");
    }

    private void shows(String script, String value) {
        PageIT.shows(phone, script, value);
    }

    /** The upper right corner is blue as the picture is stored, and red once it is turned clockwise. */
    private void seesCorner(String name, String colour) {
        shows("""
                ((pen = new OffscreenCanvas(8, 8).getContext('2d')).drawImage(%s.querySelector('img'), 0, 0, 8, 8),
                (dot = pen.getImageData(7, 0, 1, 1).data)[0] > 200 ? 'red' : dot[2] > 200 && 'blue')""".formatted(tile(name)), colour);
    }

    private void awaitFullScreen() {
        shows("""
                [...document.querySelectorAll('.grid li')].every(it =>
                    ((box = it.getBoundingClientRect()).bottom >= 0 && box.top <= innerHeight) === it.querySelector('img')?.naturalWidth > 0)""", "true");
    }

    void seesThumbnailsOfTheFirstScreenOnly() {
        seesCorner("p1.jpg", "blue");
        seesCorner("p2.jpg", "red");
        awaitFullScreen();
        assertThat(phone.evaluate("document.title")).isEqualTo("Lisbon trip");
        assertThat(phone.evaluate("[...document.querySelectorAll('.grid a')].map(it => it.title).join()"))
                .contains("p9.jpg,p10.jpg");
        assertThat(Integer.parseInt(phone.evaluate(
                        "performance.getEntriesByType('resource').reduce((sum, it) => sum + it.encodedBodySize, 0)")))
                .isBetween(Photos.BYTES, 4 * Photos.BYTES);
    }

    void swipesAndReturnsToTheSamePlace() {
        phone.evaluate(tile("p29.jpg") + ".scrollIntoView({block: 'center'})");
        awaitFullScreen();
        String position = phone.evaluate("scrollY");
        assertThat(position).isNotEqualTo("0");
        user.activate(tile("p29.jpg"));
        user.sees(".toolbar", "p29.jpg", "29 of 45");
        shows(
                "[...document.querySelectorAll('.original')].map(it => `${it.alt} ${it.naturalWidth}`).sort().join()",
                "p29.jpg 800,p30.jpg 800");
        swipeLeft();
        user.sees(".toolbar", "30 of 45");
        shows("location.hash.includes('.jpg')", "false");
        phone.evaluate("history.back()");
        shows("`${document.activeElement.title} ${scrollY}`", "p30.jpg " + position);

        phone.evaluate("location.hash += '/Odd/notes.txt'");
        user.sees("pre", "Tram 28");
        phone.evaluate("history.back()");
        shows("scrollY", position);
    }

    private void swipeLeft() {
        for (int x = 370; x > 0; x -= 30) {
            touch(x == 370 ? "touchStart" : "touchMove", List.of(Map.of("x", x, "y", 400)));
            phone.resolve("new Promise(requestAnimationFrame)");
        }
        touch("touchEnd", List.of());
    }

    private void touch(String type, List<Map<String, Integer>> points) {
        phone.devTools("Input.dispatchTouchEvent", Map.of("type", type, "touchPoints", points));
    }

    /** Starts from a link to the first of them, so closing the viewer must not leave the page. */
    void stepsThroughOddPicturesByKeyboard() throws IOException {
        shows("document.querySelector('.original').naturalHeight", "800");
        user.press(".viewer", "Next");
        user.sees(".pswp__item[aria-hidden=false]", "cannot show this picture");
        phone.press("Arrow_Right");
        user.sees(".pswp__item[aria-hidden=false]", "too large to show");
        phone.press("Escape");
        user.sees("main", "3 pictures, 1 other file", "broken.jpg", "huge.gif", "notes.txt");
        seesCorner("bare.JPG", "red");
        phone.press("Arrow_Left");
        shows("document.activeElement.title", "broken.jpg");
        assertThat(phone.accessibilityViolations()).isEmpty();
    }
}
