postMessage("café");
