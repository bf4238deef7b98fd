// What index.html and the browser give the page's modules. Import it before them.

/** What the hooks have been given. */
export const hooks = { values: /** @type {unknown[]} */ ([]), unmount: () => {} };

Object.assign(globalThis, {
  preact: {},
  preactHooks: {
    useState: (/** @type {unknown} */ first) => [first, (/** @type {unknown} */ next) => hooks.values.push(next)],
    useLayoutEffect: (/** @type {() => () => void} */ effect) => { hooks.unmount = effect(); },
  },
  htm: String.raw,
  window: globalThis,
  document: new EventTarget(),
  location: { hash: '', pathname: '/' },
  localStorage: { getItem: () => 'KEY' },
});
