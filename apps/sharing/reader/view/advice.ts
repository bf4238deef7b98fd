// The advice that depends on the device. A phone cannot run mesh, and all browsers of an iPhone have the same limits.
import { isAndroid, isEmbedded, isIos } from '../save/device';

export const isPhone = isIos || isAndroid;

export const OPEN_IN_BROWSER = `Choose “Open in browser” in the app’s menu, or paste the link into ${isIos ? 'Safari' : 'Chrome'}.`;

export const USE_MESH = isPhone ? '' : 'You can also download this link with the command “mesh get”.';

export const WHERE_SAVED = isIos ? 'Look under Downloads in the Files app.' : 'Look in your browser’s downloads.';

export const FOR_LARGE_FILES = isIos ? 'To save more, open the link on a computer.'
  : isEmbedded ? OPEN_IN_BROWSER
  : isAndroid ? 'To save more, open the link in Chrome or on a computer.'
  : `To save more, leave private mode or use another browser. ${USE_MESH}`;
