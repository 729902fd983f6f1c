// Signs what comes from clients that do not sign, and passes it on to the node at argv[2]. Prints its own address.
import { createServer, request as open } from 'node:http';
import './signer.mjs';

const node = process.argv[2];
const unsigned = ['TRACE', 'CONNECT', 'OPTIONS', 'HEAD'];

/** What `fetch` would not send goes as it came. */
function pass(request, body, response) {
  const outgoing = open(new URL(node), { method: request.method, path: request.url, headers: request.headers }, answer => {
    response.writeHead(answer.statusCode, answer.headers);
    answer.pipe(response);
  });
  outgoing.on('error', () => response.destroy());
  outgoing.end(body);
}

async function sign(request, body, response) {
  const headers = body.length ? { 'Content-Type': request.headers['content-type'] ?? 'application/octet-stream' } : {};
  const answer = await fetch(new Request(new URL(request.url, node), { method: request.method, headers, body: body.length ? body : undefined }));
  const received = Object.fromEntries(answer.headers);
  for (const name of ['content-encoding', 'content-length', 'transfer-encoding', 'connection']) delete received[name];
  response.writeHead(answer.status, received).end(Buffer.from(await answer.arrayBuffer()));
}

const server = createServer(async (request, response) => {
  const body = Buffer.concat(await request.toArray());
  if (unsigned.includes(request.method)) return pass(request, body, response);
  await sign(request, body, response).catch(() => pass(request, body, response));
});
server.listen(0, '127.0.0.1', () => console.log(`http://127.0.0.1:${server.address().port}`));
