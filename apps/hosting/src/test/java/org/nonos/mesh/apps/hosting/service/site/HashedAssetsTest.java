package org.nonos.mesh.apps.hosting.service.site;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HashedAssetsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "assets/cart-B7x_k2Qa.js",
                "assets/cart--x-_k2Q-.css",
                "assets/index-DiwrgTda.css",
                "assets/logo-CHdo91hT.svg",
                "assets/guide.md.Bq3xT0aZ.lean.js",
                "static/js/453.3f2a9c1b.chunk.js",
                "js/about.48301957.js",
                "static/media/logo.6ce24c58023cc2f8fd88.svg",
                "6ce24c58023cc2f8fd88.png",
                "logo.3f2a9c1b.png",
                "chunk-5FQJXK2M.js",
                "media/inter-5FQJXK2M.woff2",
                "6ce24c58023cc2f8fd88.module.wasm",
                "_next/static/chunks/app/page-0a1b2c3d4e5f6a7b.js",
                "_next/static/kXq3/_buildManifest.js",
                "shop/_app/immutable/chunks/Bq3xT0aZ.js",
                "_nuxt/Bq3xT0aZ.js",
                "_astro/hero.Bq3xT0aZ_1x9Kp.webp"
            })
    void theNamesOfBundlersAreRecognised(String path) {
        assertThat(HashedAssets.includes(path)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "report-20261231.pdf",
                "assets/report-B7x_k2Qa.pdf",
                "assets/page-B7x_k2Qa.html",
                "_next/static/media/terms.3f2a9c1b.pdf",
                "_next/data/kXq3/removed.json",
                "assets/prices-B7x_k2Qa.csv",
                "assets/cart-B7x_k2Qa.js.map",
                "assets/cart-B7x_k2Qa",
                "_nuxt/js",
                "sw.js",
                "assets/app-settings.js",
                "assets/my-old-page.js",
                "assets/prices-20261231.js",
                "assets/jquery-3.7.1.min.js",
                "assets/scan-20261231.png",
                "assets/scan-2026-12-31.png",
                "assets/anna-Portrait.jpg",
                "assets/id-JohnDoe1.jpg",
                "assets/our-team2026.jpg",
                "assets/trip-IMG_0042.jpg",
                "assets/team-1024x768.jpg",
                "assets/invoice-48301957.json",
                "photos/anna-B7x_k2Qa.jpg",
                "media/123e4567-e89b-12d3-a456-42661417400a.jpg"
            })
    void pagesDocumentsAndNamesThatPeopleChoseAreNot(String path) {
        assertThat(HashedAssets.includes(path)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "assets/cart-B7x_k2Qa.js",
                "static/js/453.3f2a9c1b.chunk.js",
                "chunk-5FQJXK2M.js",
                "_nuxt/Bq3xT0aZ.js",
                "logo.3f2a9c1b.png"
            })
    void aFileWithACertainHashIsImmutable(String path) {
        assertThat(HashedAssets.isImmutable(path)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "app.Settings.js",
                "lib-appUtils.js",
                "ui.MyWidget.js",
                "ui.custom01.js",
                "lib-POLYFILL.js",
                "lib-ES2015IE.js",
                "font-PTSansBd.woff",
                "lib-HTML5API.js",
                "worker.OAuth2UI.js",
                "plugin-WebGL2RT.js",
                "crypto-ed25519a.js",
                "about.48301957.js",
                "_nuxt/builds/latest.json",
                "index.html"
            })
    void aNameThatAPersonMayHaveChosenIsNotImmutable(String path) {
        assertThat(HashedAssets.isImmutable(path)).isFalse();
    }
}
