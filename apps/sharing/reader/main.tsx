import { render } from 'preact';
import { clearStaging } from './save/staging';
import { App } from './view/app';

// The browser would restore a position before the listing is there, so the page does that itself.
history.scrollRestoration = 'manual';

render(<App />, document.getElementById('app') ?? document.body);

// Not at once, which would delay the listing.
setTimeout(clearStaging, 3_000);
