import { html } from '../libraries.js';

/** The attributes of an input that takes a name. */
export const NAME_INPUT = {
  pattern: '[a-zA-Z0-9]([a-zA-Z0-9\\-]*[a-zA-Z0-9])?',
  maxlength: 32,
  title: 'Use the letters a to z, digits and hyphens, with no hyphen at the start or end',
};

/**
 * A labelled input. Its text may be a secret, so the browser neither remembers it nor sends it to a spelling service.
 * @param {{label: string, short?: boolean, hidden?: boolean, tag?: string}} props and the input's attributes
 */
export const Field = ({ label, short, hidden, tag = 'input', ...input }) => html`
  <label class=${short ? 'field short' : 'field'} hidden=${hidden}>
    ${label}<${tag} autocomplete="off" autocapitalize="off" spellcheck=${false} ...${input} />
  </label>`;
