// node provider.mjs PORT REDIRECT_ADDRESS: oidc-provider on loopback, with its own sign-in pages, which take any name and password.
// NAME has the address NAME@city.example. Only the mayor's is verified.
import { createServer } from 'node:http';

// Resolved when it runs, since the package is installed only in the test's copy of this folder.
const { default: Provider } = await import(import.meta.resolve('oidc-provider'));
const [port, redirect] = process.argv.slice(2);

const answer = new Provider(`http://localhost:${port}`, {
  clients: [{ client_id: 'hub', client_secret: 'secret', redirect_uris: [redirect] }],
  claims: { email: ['email', 'email_verified'] },
  /** @param {unknown} _request @param {string} name */
  findAccount: (_request, name) => ({
    accountId: name,
    claims: () => ({ sub: name, email: `${name}@city.example`, email_verified: name === 'mayor' }),
  }),
}).callback();

createServer((request, response) => {
  // Its pages would load a font from another host.
  response.setHeader('Content-Security-Policy', "default-src 'self' 'unsafe-inline'");
  answer(request, response);
}).listen(Number(port), '127.0.0.1', () => process.stdout.write('Listening\n'));
