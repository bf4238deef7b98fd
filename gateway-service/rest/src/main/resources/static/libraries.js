// The libraries, which the node serves from their Maven jars. Their module builds would need an inline import map,
// which the content security policy forbids, so index.html loads the UMD builds.

/** @type {typeof import('preact')} */
export const { h, render } = Reflect.get(globalThis, 'preact');

/** @type {typeof import('preact/hooks')} */
export const { useEffect, useLayoutEffect, useMemo, useRef, useState } = Reflect.get(globalThis, 'preactHooks');

/**
 * Values become text or properties, never markup.
 * @type {(strings: TemplateStringsArray, ...values: unknown[]) => import('preact').VNode}
 */
export const html = Reflect.get(globalThis, 'htm').bind(h);
