namespace CalCities.Collab;

/// <summary>Measures the boxes of a page against the rules of the look.</summary>
internal static class Layout
{
    /// <summary>What is wrong with the page in its window as it is, a line each.</summary>
    public static Task<string[]> LayoutFaults(this Visitor visitor) => visitor.Page.EvaluateAsync<string[]>("""
        () => {
            const faults = new Set(), boxes = [], range = new Range(), page = document.documentElement;
            if (page.scrollWidth > page.clientWidth) faults.add(`${page.scrollWidth - page.clientWidth} px scroll sideways`);
            const isMainPage = /^\/($|meetings$|bills\/\d\w+$|groups\/\w+$)/.test(location.pathname) && !location.search;
            if (innerWidth === 390 && page.scrollHeight > (isMainPage ? 3 * 844 : 3400)
                && !document.querySelector('.talk-page, .reading, .document'))
                faults.add(`${page.scrollHeight} px high`);

            const shown = selector => [...document.querySelectorAll(selector)].filter(one => one.checkVisibility());
            if (shown('summary').some(one => getComputedStyle(one).display === 'list-item')) faults.add('a browser triangle');
            const primary = shown('main .btn.primary').filter(one => getComputedStyle(one).color === 'rgb(255, 255, 255)');
            if (primary.length > 1) faults.add(`primary buttons: ${primary.map(one => one.textContent.trim()).join(', ')}`);

            const within = (box, clip) => ({
                left: Math.max(box.left, clip.left), right: Math.min(box.right, clip.right),
                top: Math.max(box.top, clip.top), bottom: Math.min(box.bottom, clip.bottom),
            });
            // What is fixed or sticky is meant to lie over the page, and is compared within itself.
            const walk = (element, clip, layer) => {
                const style = getComputedStyle(element);
                if (element.matches('.vh, svg') || style.visibility === 'hidden') return;
                if (style.display !== 'contents' && !element.checkVisibility()) return;
                if (/fixed|sticky/.test(style.position)) layer = element;
                if (style.overflowX !== 'visible') clip = within(element.getBoundingClientRect(), clip);
                const add = (box, name) => boxes.push({ ...within(box, clip), name: name.trim().slice(0, 40), element, layer });
                if (element.matches('.btn, .chip, input, select, textarea'))
                    add(element.getBoundingClientRect(), element.id || element.textContent);
                if (element.matches('select, textarea')) return;
                for (const node of element.childNodes) {
                    if (node.nodeType === Node.ELEMENT_NODE) walk(node, clip, layer);
                    if (node.nodeType !== Node.TEXT_NODE || !node.data.trim()) continue;
                    if (parseFloat(style.fontSize) < 15 && !element.closest('.chip, .count, .places, .date-block'))
                        faults.add(`“${node.data.trim()}” is ${style.fontSize}`);
                    range.selectNode(node);
                    for (const { left, right, top, bottom, height } of range.getClientRects())
                        add({ left, right, top: top + height / 5, bottom: bottom - height / 5 }, node.data);
                }
            };
            walk(document.body, { left: -Infinity, right: Infinity, top: -scrollY, bottom: Infinity }, null);

            boxes.sort((one, other) => one.top - other.top).forEach((one, at) => {
                for (let other; (other = boxes[++at])?.top < one.bottom;) {
                    const both = within(one, other);
                    const nested = one.element.contains(other.element) || other.element.contains(one.element);
                    if (both.right - both.left > 1 && both.bottom - both.top > 1 && one.layer === other.layer && !nested)
                        faults.add(`“${one.name}” overlaps “${other.name}”`);
                }
            });
            return [...faults].slice(0, 5);
        }
        """);

    /// <summary>How far a phone's page scrolls sideways when its owner has doubled the browser's text size.</summary>
    public static async Task<int> OverflowAtDoubledText(this Visitor visitor)
    {
        var window = visitor.Page.ViewportSize!;
        await using var tools = await visitor.Page.Context.NewCDPSessionAsync(visitor.Page);
        await visitor.Page.SetViewportSizeAsync(390, 844);
        await SetText(32);
        var pixels = await visitor.Page.EvaluateAsync<int>("document.documentElement.scrollWidth - innerWidth");
        await SetText(16);
        await visitor.Page.SetViewportSizeAsync(window.Width, window.Height);
        return pixels;

        Task SetText(int standard) =>
            tools.SendAsync("Page.setFontSizes", new(StringComparer.Ordinal) { ["fontSizes"] = new { standard } });
    }

    /// <summary>Waits until a page is live, if it will be, and nothing on it is still loading.</summary>
    public static Task Loaded(this Visitor visitor) => visitor.Page.WaitForFunctionAsync("""
        () => !document.querySelector('#first-look, .col[inert], .skeleton:not([aria-hidden] *)')
            && !document.getAnimations().some(one => one.animationName?.startsWith('unseen'))
        """, null, new() { PollingInterval = 100 });
}
