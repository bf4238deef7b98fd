package org.nonos.mesh.apps.hosting.service.site;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognises the files that a bundler has named after their content. Only the path is known, so this is a guess. It is generous with
 * code, because a missing script breaks a page, and strict with media, because a removed picture may be private.
 */
final class HashedAssets {

    /** Source maps are omitted, because no page needs them and they are often published by mistake. */
    private static final Set<String> CODE =
            Set.of("js", "mjs", "cjs", "css", "wasm", "woff", "woff2", "ttf", "otf", "eot");

    private static final Set<String> MEDIA = Set.of(
            "svg", "png", "jpg", "jpeg", "gif", "webp", "avif", "ico", "mp3", "ogg", "wav", "mp4", "webm", "glb",
            "json");

    /** Next, SvelteKit, Nuxt and Astro write only versioned files into these folders. */
    private static final Pattern GENERATED_FOLDER = Pattern.compile("(^|/)(_next/static|_app/immutable|_nuxt|_astro)/");

    private static final Pattern ASSET_FOLDER = Pattern.compile("(^|/)(_?assets|static|media)/");

    /** This is the form of webpack, Parcel and Hugo, as in {@code main.3f2a9c1b.chunk.js}. */
    private static final Pattern HEX_HASH = Pattern.compile("(?:^|[._-])([0-9a-f]{8,64})(?=\\.|$)");

    /** This is the form of Vite, Rollup and esbuild, as in {@code cart-B7x_k2Qa.js}. VitePress appends {@code .lean}. */
    private static final Pattern SHORT_HASH = Pattern.compile("[.-]([\\w-]{8})(?:\\.(?:lean|min|chunk))?$");

    /** Parcel and webpack put media with such names beside the pages. */
    private static final Pattern MEDIA_ANYWHERE = Pattern.compile("^[0-9a-f]{20}$|\\.[0-9a-f]{8,32}$");

    private static final Pattern WORDS_OR_DATE =
            Pattern.compile("[a-z_-]*[g-z][a-z_-]*|(19|20)\\d\\d[01]\\d[0-3]\\d+|\\d+([_-]\\d+)+");

    /** People and cameras choose names such as {@code Portrait}, {@code team2026} and {@code IMG_0042}. */
    private static final Pattern CHOSEN_NAME =
            Pattern.compile("([A-Z][a-z]{2,}[_-]?)+\\d*|[a-z]*[g-z][a-z]*[_-]?\\d+|[A-Z]{0,4}[_-]?\\d+|\\d+x\\d+");

    private static final Pattern RANDOM_HEX = Pattern.compile("(?=.*[a-f])(?=.*\\d)[0-9a-f]+");

    /** Such a hash has capitals, and no word. Capitals alone need a digit between them, unlike {@code POLYFILL} and {@code ES2015IE}. */
    private static final Pattern RANDOM_SHORT =
            Pattern.compile("(?!.*([a-z]{4}|\\d{4}))(?=.*[A-Z])(?=.*([a-z]|\\d[A-Z])).{8}");

    /** Programmers put these words into names such as {@code OAuth2UI}, whereas hardly any hash contains one. */
    private static final Pattern TECHNICAL_WORD = Pattern.compile(
            "(?i)api|app|auth|bold|css|gpu|html|http|icon|json|lib|mono|pdf|sans|sdk|serif|sha\\d|sql|svg|utf|util|web|xml|25519");

    private static final Pattern UUID = Pattern.compile("(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    private HashedAssets() {}

    /** Returns whether this path, which has no leading slash, is that of a hashed asset. A page or document never is. */
    static boolean includes(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        int dot = name.lastIndexOf('.');
        String extension = name.substring(dot + 1);
        if (dot < 1 || !(CODE.contains(extension) || MEDIA.contains(extension))) {
            return false;
        }
        String stem = name.substring(0, dot);
        return GENERATED_FOLDER.matcher(path).find()
                || (CODE.contains(extension) ? hashes(stem).findAny().isPresent() : isBundledMedia(path, stem));
    }

    /**
     * Returns whether browsers may keep the file for a year. A wrong guess would hide a change from them, and a missed hash costs only a
     * conditional request, so the name must have a hash that no person would choose.
     */
    static boolean isImmutable(String path) {
        if (!includes(path)) {
            return false;
        }
        String stem = path.substring(path.lastIndexOf('/') + 1, path.lastIndexOf('.'));
        // Nuxt names its present build in a JSON file that has no hash.
        return (GENERATED_FOLDER.matcher(path).find() && !path.endsWith(".json"))
                || (!UUID.matcher(stem).find()
                        && hashes(stem)
                                .filter(TECHNICAL_WORD.asPredicate().negate())
                                .anyMatch(it -> RANDOM_HEX.matcher(it).matches()
                                        || (RANDOM_SHORT.matcher(it).matches()
                                                && !CHOSEN_NAME.matcher(it).matches())));
    }

    private static boolean isBundledMedia(String path, String stem) {
        return (ASSET_FOLDER.matcher(path).find()
                        || MEDIA_ANYWHERE.matcher(stem).find())
                && !UUID.matcher(stem).find()
                && hashes(stem).anyMatch(CHOSEN_NAME.asMatchPredicate().negate());
    }

    private static Stream<String> hashes(String stem) {
        return Stream.of(HEX_HASH, SHORT_HASH)
                .flatMap(form -> form.matcher(stem).results())
                .map(match -> match.group(1))
                .filter(WORDS_OR_DATE.asMatchPredicate().negate());
    }
}
