// Puts the words of a visible element with data-tab-title before the tab's title, where they show while the person is in another tab.
// Blazor owns the page's title element, and a browser reads the first one, so this is a second one that stands before it.
const own = document.createElement('title');

function show() {
  const shown = [...document.querySelectorAll('[data-tab-title]')]
    .find(call => call.checkVisibility?.() ?? call.getClientRects().length > 0);
  const words = shown?.getAttribute('data-tab-title');
  if (!words) return own.remove();
  const page = [...document.head.querySelectorAll('title')].find(title => title !== own);
  const title = `● ${words} · ${page?.textContent ?? ''}`;
  if (own.textContent !== title) own.textContent = title;
  if (!own.isConnected) document.head.prepend(own);
}

new MutationObserver(show).observe(document.documentElement,
  { subtree: true, childList: true, characterData: true, attributeFilter: ['data-tab-title'] });
show();
