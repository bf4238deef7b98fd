// The node words its advice for the mesh command. wording.test.js checks that the node still uses each phrase of this table.

import { date } from '../format.js';

/** @type {[phrase: string, replacement: string][]} */
export const CONTROLS = [
  ['--allow-missing (allowMissing over REST)', 'The box below'],
  ['--allow-shrink (allowShrink over REST)', 'the box below'],
  ['--now (ifComplete=false over REST)', 'the box below'],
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
  ['Run mesh peers members to see since when and why', 'Under Members, you can see since when and why'],
  ['run mesh peers retire with its name', 'press Retire there'],
  ['or run mesh peers retire if', 'or press Retire under Operator if'],
  ['free it with mesh name remove', 'remove it under Names'],
  ['first remove it with mesh peers unname', 'first clear that node’s name'],
];

/**
 * Names the page's controls where a message names the command's options. Advice for which the page has no control keeps its option.
 * Times are shown in the browser's time zone.
 * @param {string} message
 */
export const withControls = message => CONTROLS.reduce((text, [phrase, replacement]) => text.replaceAll(phrase, replacement), message)
  .replace(/(?<=the box below) [0-9a-f]{8,}/, '')
  .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, time => date(Date.parse(time)))
  .replace(/ \([^ ()]+ over REST\)/g, '');
