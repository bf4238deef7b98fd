package org.nonos.mesh.zone.selection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Files in which other programs keep credentials. */
public final class CredentialFiles {

    /** How much of a file {@link #isPrivateKey} looks at. */
    public static final int HEAD_BYTES = 64 * 1024;

    /** Names of files and folders, alone or with their parent's. */
    private static final Set<String> NAMES = Set.of("""
            .envrc .netrc _netrc .npmrc .pypirc .pgpass .my.cnf .htpasswd .git-credentials .vault-token .s3cfg .dockercfg
            .gnupg .password-store .azure .aws/credentials .aws/sso .kube/config .docker/config.json .config/gcloud
            gh/hosts.yml .m2/settings.xml .gem/credentials .cargo/credentials .cargo/credentials.toml config/master.key
            rclone.conf credentials.json logins.json key4.db wallet.dat wallet.json wallet.json.url
            hs_ed25519_secret_key control_auth_cookie
            """.strip().split("\\s+"));

    /** Of files only: a folder named .env is a Python environment. */
    private static final Pattern FILE_NAMES = Pattern.compile(
            "\\.env[.~_-].*|id_(rsa|dsa|ecdsa|ed25519)(_sk)?|\\.\\w+_history|.*\\.(env|p12|pfx|jks|keystore|kdbx|ppk|tfstate(\\.backup)?)");

    /** These are read before they are left out: if they hold what is surely a node's secret, the folder is refused. */
    private static final Set<String> NODE_NAMES = Set.of("admin-token", "read-token", "local-token", "passphrase");

    private static final Pattern HARMLESS = Pattern.compile(".*\\.(pub|example|sample|template|dist)");

    /** PEM with key material after its first line, also as a JSON string; PuTTY; age. */
    private static final Pattern PRIVATE_KEY = Pattern.compile(
            "-----BEGIN [A-Z ]{0,20}PRIVATE KEY( BLOCK)?-----(\\s|\\\\[rn]){1,40}([A-Za-z0-9+/]{40}|Proc-Type:|Version:|Comment:)"
                    + "|\\APuTTY-User-Key-File-\\d|AGE-SECRET-KEY-1[0-9A-Z]{58}");

    private static final Pattern LONG_WORD = Pattern.compile("[A-Za-z0-9+_-]{20,}");

    private CredentialFiles() {}

    static boolean holdsOnlySecrets(String folderName) {
        return folderName.equals(".ssh") || folderName.equals(".gnupg");
    }

    /** Returns whether the text has a long word that looks generated, because it has digits or many capitals. */
    static boolean hasToken(String text) {
        return LONG_WORD
                .matcher(text)
                .results()
                .anyMatch(word -> word.group()
                                        .chars()
                                        .filter(Character::isDigit)
                                        .count()
                                >= 2
                        || word.group().chars().filter(Character::isUpperCase).count() >= 6);
    }

    public static boolean hasSecretName(String parentName, String ownName, boolean folder) {
        String name = ownName.toLowerCase(Locale.ROOT);
        String parent = parentName.toLowerCase(Locale.ROOT);
        return !HARMLESS.matcher(name).matches()
                && (holdsOnlySecrets(parent)
                        || NAMES.contains(parent + "/" + name)
                        || (NAMES.contains(name) && (!folder || name.startsWith(".")))
                        || (!folder && FILE_NAMES.matcher(name).matches()));
    }

    /** For a file that has been read, and has passed {@link SelectionRules}. */
    public static boolean isSecret(String name, boolean privateKey) {
        return privateKey || NODE_NAMES.contains(name.toLowerCase(Locale.ROOT));
    }

    /** Text files only: programs carry test keys. */
    public static boolean isPrivateKey(byte[] head, int length) {
        String text = new String(head, 0, Math.min(length, HEAD_BYTES), ISO_8859_1);
        return text.indexOf(0) < 0
                && (text.contains("KEY") || text.startsWith("PuTTY"))
                && PRIVATE_KEY.matcher(text).find();
    }
}
