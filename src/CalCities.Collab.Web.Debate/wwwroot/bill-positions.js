// Adds the league's position to the bill numbers in posts (BillNumberLinks.cs). Each bill is asked for once a visit.

/** @typedef {{ title: string, position: string }} Bill */

/** A pasted list of bills would otherwise be hundreds of requests. The others are plain links. */
const maxPerPost = 10;

/** @param {Element} posts @param {Map<string, Promise<Bill | null>>} known By address. */
export function showPositions(posts, known) {
    const texts = new Set([...posts.querySelectorAll('a[data-bill]:not([title])')].map(link => link.closest('.words')));
    for (const text of texts) {
        const links = /** @type {HTMLAnchorElement[]} */ ([...text?.querySelectorAll('a[data-bill]') ?? []]);
        for (const link of links) link.title = '';
        for (const address of [...new Set(links.map(link => link.href))].slice(0, maxPerPost)) {
            if (!known.has(address)) known.set(address, fetch(`${address}&position`).then(answer => answer.json()).catch(() => null));
            known.get(address)?.then(bill => {
                const first = links.find(link => link.href === address);
                if (bill && first) [first.title, first.dataset.bill] = [bill.title, bill.position];
            });
        }
    }
}
