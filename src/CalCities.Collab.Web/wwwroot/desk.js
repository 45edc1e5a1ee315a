// Hands the browser a file that a desk has made.
export async function save(name, stream) {
    const href = URL.createObjectURL(new Blob([await stream.arrayBuffer()], { type: 'text/csv' }));
    Object.assign(document.createElement('a'), { href, download: name }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
