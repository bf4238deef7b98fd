// Has what a host must get right: modules, a lazy chunk with its style, a worker, and routes without files.
const worker = new Worker(new URL("./worker.js", import.meta.url), { type: "module" });
/** @param {MessageEvent<string>} event */
worker.onmessage = async ({ data }) => (await import("./view.js")).show(data);

// This chunk is loaded only when the visitor goes on, by which time the site may have a new version.
addEventListener("hashchange", async () => {
  document.body.textContent = (await import("./cart.js")).cart;
});
