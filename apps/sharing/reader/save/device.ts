// No feature test tells whether a click on a download link saves anything, so this goes by what the browser says of itself.
const agent = navigator.userAgent;
const { brands = [] } = (navigator as { userAgentData?: { brands: { brand: string }[] } }).userAgentData ?? {};

/** An iPad calls itself a Macintosh. */
export const isIos = /iPhone|iPad|iPod/.test(agent) || (agent.includes('Macintosh') && navigator.maxTouchPoints > 1);

export const isAndroid = agent.includes('Android');

/** Whether the page runs inside another app, which usually drops a download without telling the page. */
export const isEmbedded = /; wv\)|\b(FBAN|FBAV|FB_IAB|Instagram|Line\/|MicroMessenger|Snapchat|LinkedInApp|musical_ly)/.test(agent)
  || brands.some(it => it.brand === 'Android WebView')
  || (isIos && !agent.includes('Safari/'));
