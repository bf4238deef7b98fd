import { get } from '../api.js';
import { joined } from '../format.js';

/**
 * Returns the follows that have no link of their own and so rely on a name, as in "stable.shop and canary.shop".
 * @param {string} name
 */
export async function followsBy(name) {
  /** @type {Api.Page<Api.Follow>} */
  const { items } = await get('follows');
  return joined([...new Set(items.filter(each => !each.hasLink && each.name.endsWith(`.${name}`)).map(each => each.name))]);
}
