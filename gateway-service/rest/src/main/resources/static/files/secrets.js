// Files in which other programs keep credentials: the rules of the command's WellKnownSecrets, with which a test compares these.
// A node's own secrets are found by the node.

const NAMES = new Set(`
  .envrc .netrc _netrc .npmrc .pypirc .pgpass .my.cnf .htpasswd .git-credentials .vault-token .s3cfg .dockercfg
  .gnupg .password-store .azure .aws/credentials .aws/sso .kube/config .docker/config.json .config/gcloud
  gh/hosts.yml .m2/settings.xml .gem/credentials .cargo/credentials .cargo/credentials.toml config/master.key
  rclone.conf credentials.json logins.json key4.db wallet.dat wallet.json wallet.json.url
  hs_ed25519_secret_key control_auth_cookie admin-token read-token local-token passphrase`.trim().split(/\s+/));
const FILE_NAMES = /^(\.env[.~_-].*|id_(rsa|dsa|ecdsa|ed25519)(_sk)?|\.\w+_history|.*\.(env|p12|pfx|jks|keystore|kdbx|ppk|tfstate(\.backup)?))$/;
const HARMLESS = /\.(pub|example|sample|template|dist)$/;
const PRIVATE_KEYS = [
  /-----BEGIN [A-Z ]{0,20}PRIVATE KEY( BLOCK)?-----(\s|\\[rn]){1,40}([A-Za-z0-9+/]{40}|Proc-Type:|Version:|Comment:)/,
  /^PuTTY-User-Key-File-\d/,
  /AGE-SECRET-KEY-1[0-9A-Z]{58}/,
];
const HEAD_BYTES = 64 * 1024;

/**
 * @param {string} path with at least the parent's name, if that is known
 * @param {boolean} folder
 */
export function hasSecretName(path, folder) {
  const [name, parent] = path.toLowerCase().split('/').reverse();
  return !HARMLESS.test(name) && (parent === '.ssh' || parent === '.gnupg' || NAMES.has(`${parent}/${name}`)
    || (folder ? NAMES.has(name) && name.startsWith('.') : NAMES.has(name) || FILE_NAMES.test(name)));
}

/**
 * Text files only: programs carry test keys.
 * @param {File} file
 */
export async function isPrivateKey(file) {
  const head = new Uint8Array(await (file.size > HEAD_BYTES ? file.slice(0, HEAD_BYTES) : file).arrayBuffer());
  if (head.includes(0)) return false;
  const text = new TextDecoder().decode(head);
  return PRIVATE_KEYS.some(pattern => pattern.test(text));
}
