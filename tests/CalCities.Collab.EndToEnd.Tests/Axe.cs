using System.Collections.Concurrent;
using Deque.AxeCore.Commons;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>Checks a page's accessibility. It runs in that page, where axe's library for Playwright would open another each time.</summary>
internal static class Axe
{
    private const string Check = """
        async ([everything, legible]) => {
          // MudBlazor fades its menus and filters in, and half-faded text has too little contrast.
          const fades = document.getAnimations().filter(one => one instanceof CSSTransition);
          await Promise.allSettled(fades.map(fade => fade.finished));

          // A page that is too busy to ping its host loses its circuit. On a roll of 476, axe took 30 seconds, also when told to
          // exclude rows. It skips what is hidden, so rows that are built alike are hidden meanwhile.
          const shapeOf = row => [row, ...row.querySelectorAll('*')].map(({ tagName, className, attributes, textContent }) => [
            tagName, `${className}`, !textContent.trim(),
            [...attributes].filter(({ name }) => !name.startsWith('_bl_')).map(({ name, value }) => name + value.match(/^\w*$/)),
          ]).join();
          const alike = [...document.querySelectorAll('tbody, ol, ul')].filter(list => list.children.length > 100).flatMap(list => {
            const shapes = new Set(), isNew = row => shapes.size < shapes.add(shapeOf(row)).size;
            return [...list.children].filter((row, at) => !isNew(row) && at >= 30 && !row.contains(document.activeElement));
          });
          const scrolled = [...document.querySelectorAll('*')].filter(box => alike.length && box.scrollTop)
            .map(box => [box, box.scrollTop]);
          const hiding = new CSSStyleSheet();
          hiding.replaceSync('[data-alike] { display: none !important; }');
          if (alike.length) document.adoptedStyleSheets = [hiding];
          for (const row of alike) row.dataset.alike = '';

          // Contrast is half of axe's work, so it is checked only on text whose style hasn't passed yet.
          const hasText = node => node.value || [...node.childNodes].some(child => child instanceof Text && child.data.trim());
          const styleOf = node => {
            const { color, fontSize, fontWeight } = getComputedStyle(node);
            const isExempt = node.offsetWidth <= 1 || !!node.closest(':disabled, [aria-disabled=true], [inert]');
            const parts = new Set([`${color} ${fontSize} ${fontWeight} ${isExempt}`]);
            for (let at = node; at; at = at.parentElement) {
              const { backgroundColor, opacity } = getComputedStyle(at);
              if (backgroundColor !== 'rgba(0, 0, 0, 0)' || opacity < 1) parts.add(backgroundColor + opacity);
            }
            return [...parts].join();
          };
          const texts = [...document.querySelectorAll('body *')].filter(node => hasText(node) && node.checkVisibility())
            .map(node => ({ node, style: styleOf(node) })).filter(({ style }) => !legible.includes(style));

          // A row or card that hasn't changed since it passed, at the same width and colors, is not checked again.
          const passed = window.passedAxe ??= new Set();
          const look = `${innerWidth} ${getComputedStyle(document.body).color}`;
          const parts = [...document.querySelectorAll('.card, tbody > tr, main li')].map(part => [part, look + part.outerHTML]);
          const exclude = everything ? [] : parts.filter(([, html]) => passed.has(html)).map(([part]) => part);

          for (const { node } of texts) node.dataset.newStyle = '';
          if (!everything) axe.configure({ rules: [{ id: 'color-contrast', selector: '[data-new-style]' }] });
          // The rule "region" is slow, and what it finds is never serious.
          const rules = { region: { enabled: false } };
          const { violations } = await axe.run({ exclude }, { rules, resultTypes: ['violations'], selectors: false, preload: everything });
          const found = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical')
            .flatMap(({ id, impact, help, nodes }) => nodes.map(({ html }) => `${id} (${impact}): ${help}: ${html}`));
          if (!found.length) for (const [part, html] of parts) if (part.checkVisibility()) passed.add(html);

          for (const { node } of texts) delete node.dataset.newStyle;
          for (const row of alike) delete row.dataset.alike;
          for (const [box, top] of scrolled) box.scrollTo({ top, behavior: 'instant' });
          return [found, found.length ? [] : [...new Set(texts.map(({ style }) => style))]];
        }
        """;

    private static readonly string Library = new BundledAxeScriptProvider().GetScript();

    /// <summary>Text styles that have passed in this run: color, size and weight on their backgrounds.</summary>
    private static readonly ConcurrentBag<string> Legible = [];

    /// <summary>What axe finds wrong with the page, of serious or critical impact, a line each.</summary>
    public static async Task<IReadOnlyList<string>> SeriousBarriers(IPage page)
    {
        if (await page.EvaluateAsync<bool>("!window.axe"))
            await page.EvaluateAsync(Library);
        var result = await page.EvaluateAsync<string[][]>(Check, new object[] { Effort.IsLong, Legible.ToArray() })
            .WaitAsync(Effort.Patience);
        foreach (var style in result[1])
            Legible.Add(style);
        return result[0];
    }
}
