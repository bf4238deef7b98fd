// Numbers and times as people read them.

const UNITS = ['B', 'kB', 'MB', 'GB', 'TB'];

/** @param {number} bytes */
export function size(bytes) {
  let unit = 0;
  for (; bytes >= 999.5 && unit < UNITS.length - 1; unit++) bytes /= 1000;
  const decimals = unit === 0 || bytes >= 100 ? 0 : bytes >= 10 ? 1 : 2;
  return `${bytes.toFixed(decimals)} ${UNITS[unit]}`;
}

/** @param {number} number */
export const count = number => (number || 0).toLocaleString('en');

/**
 * @param {number} number
 * @param {string} one
 */
export const plural = (number, one, many = `${one}s`) => `${count(number)} ${Math.abs(number) === 1 ? one : many}`;

/** @param {{entries: number, bytes: number}} zone */
export const contentSize = ({ entries, bytes }) => size(bytes) + (entries > 1 ? ` in ${count(entries)} files and folders` : '');

/** @type {Map<string, string>} */
let nodeNames = new Map();

/**
 * Sets the names by which all views show nodes from now on.
 * @param {Api.PeerName[]} names
 */
export function nameNodes(names) {
  nodeNames = new Map(names.map(({ onionAddress, name }) => [onionAddress, name]));
}

/** @param {string} address */
export const nameOf = address => nodeNames.get(address);

/** @param {string} id of a node, capsule or zone; a node that the operator has named is shown by that name */
export const brief = id => nameOf(id) ?? id.replace('zone:', '').slice(0, 8);

/**
 * Replaces the shortened addresses of named nodes in a sentence.
 * @param {string} text
 */
export const withNames = text =>
  text.replace(/\b[a-z2-7]{8}\b/g, word => [...nodeNames].find(([address]) => address.startsWith(word))?.[1] ?? word);

/** @param {number} millis */
export const time = millis => new Date(millis).toLocaleTimeString('en-GB');

/** @param {string[]} names become "a, b and c" */
export const joined = names => new Intl.ListFormat('en-GB').format(names);

/** @param {number[]} numbers */
export const sum = numbers => numbers.reduce((a, b) => a + b, 0);

/**
 * Shortens the hashes and node addresses in a text, and leaves its words whole.
 * @param {string} text
 */
export const shortenIds = text => text.replace(/\b(?:[0-9a-f]{32,}|[a-z2-7]{56}(?:\.onion|\.mesh)?)\b/g, id => nameOf(id) ?? `${brief(id)}…`);

/**
 * Returns a date such as "4 Mar 2027, 14:05".
 * @param {number} millis
 */
export const date = millis => new Date(millis).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' });

/** @param {number} millis may come from a clock that is ahead */
export function ago(millis) {
  const minutes = Math.floor((Date.now() - millis) / 60_000);
  if (minutes < 1) return 'just now';
  if (minutes < 60) return `${plural(minutes, 'minute')} ago`;
  const hours = Math.floor(minutes / 60);
  return `${hours < 48 ? plural(hours, 'hour') : plural(Math.floor(hours / 24), 'day')} ago`;
}

/** @param {string} text */
export const capitalised = text => text.charAt(0).toUpperCase() + text.slice(1);

/**
 * Gives a message its capital and its full stop, but leaves a name such as stable.shop as it is.
 * @param {string} text
 */
export const sentence = text => text.replace(/^[a-z]+(?= |$)/, capitalised).replace(/[^.!?]$/u, '$&.');

/**
 * Turns a code such as "idle-timeout" or "idleTimeout" into words.
 * @param {string} code
 */
export const words = code => code.replace(/[-_]|(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase();
