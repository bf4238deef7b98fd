import { ApiError, list, send } from '../api.js';
import { html } from '../libraries.js';
import { ask } from '../ui/confirmed-action.js';
import { Field, NAME_INPUT } from '../ui/field.js';
import { Form } from '../ui/form.js';
import { PasteField } from '../ui/paste-field.js';
import { followsBy } from './dependants.js';

/** @param {{link?: string}} props without a link, it asks for one */
export function NameForm({ link }) {
  /** @param {Record<string, string>} fields */
  async function add({ name, target }) {
    /** @param {boolean} replace */
    const put = replace => send('PUT', `names/${encodeURIComponent(name)}?replace=${replace}`, { target: link ?? target });
    await put(false).catch(async error => {
      if (!(error instanceof ApiError && error.code === 'name-taken')) throw error;
      // The name of an own zone cannot be replaced.
      const used = (await list('names')).items.find(each => each.name === name.toLowerCase());
      if (!used || (await list('zones')).items.some(zone => zone.name === used.name)) throw error;
      const follows = await followsBy(used.name);
      const consequence = [
        'This name is in use. If you replace it, your node forgets the link that it refers to now.',
        follows && `Your node follows ${follows} by this name, and will take the releases of the new link instead.`,
      ];
      if (!await ask(`Replace ${name}?`, consequence, 'Replace')) throw new Error('Choose another name.');
      await put(true);
    });
    return `Saved. “${name.toLowerCase()}” now works in place of the link.`;
  }
  return html`
    <${Form} label="Add name" work=${add}>
      <${Field} label="Name" name="name" placeholder="alice" short=${!link} autofocus=${!!link} required ...${NAME_INPUT} />
      ${!link && html`<${PasteField} label="Link" name="target" placeholder="mesh:…" />`}
    <//>`;
}
