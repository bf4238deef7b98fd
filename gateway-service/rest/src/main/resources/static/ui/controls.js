// The node words its advice for the mesh command. wording.test.js checks that the node still uses each phrase of this table.

/** @type {[phrase: string, replacement: string][]} */
export const CONTROLS = [
  ['--allow-missing (allowMissing over REST)', 'The box below'],
  ['--allow-shrink (allowShrink over REST)', 'the box below'],
  ['; --allow-older (allowOlder over REST) turns this check off', ''],
  ['repeat the command with --retry', 'tick the box below'],
  ['repeat the command.', 'cancel, and open the form again.'],
  ['--approval (approvals over REST)', 'the field “Approval files”'],
  ['With --retain N, the label keeps only its last N releases', 'Under “More options”, “Releases to keep” limits how many releases the label keeps'],
  ['follows with --report', 'follows with “Report progress to the publisher”'],
  ['mesh share --force shares', 'a box under “Replace it even if…” shares'],
  ['mesh share --overwrite replaces', 'a box under “Replace it even if…” replaces'],
  ['(mesh mirror invite --address HOST)', 'in the field “Public address”'],
  ['remove one with mesh mirror revoke --purge', 'revoke one, and then delete its copies'],
  ['free it with mesh name remove', 'remove it under Names'],
  ['first remove it with mesh peers unname', 'first clear that node’s name'],
];

/**
 * Names the page's controls where a message names the command's options. Advice for which the page has no control keeps its option.
 * @param {string} message
 */
export const withControls = message => CONTROLS.reduce((text, [phrase, replacement]) => text.replaceAll(phrase, replacement), message)
  .replace(/(?<=the box below) [0-9a-f]{8,}/, '')
  .replace(/ \([^ ()]+ over REST\)/g, '');
