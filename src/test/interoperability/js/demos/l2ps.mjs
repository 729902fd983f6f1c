// A client of the L2PS server that behaves on Node.js as the original one does, which is on no registry:
// answers are known by the id of their request, and what comes while nobody listens is dropped. Orders
// and answers are as in session.mjs.
import { createInterface } from "node:readline";
import { createPrivateKey, createPublicKey, randomBytes, sign } from "node:crypto";
import { WebSocket } from "ws";

const say = (line) => process.stdout.write(JSON.stringify(line) + "\n");
const PKCS8 = Buffer.from("302e020100300506032b657004220420", "hex");

class Peer {
  #calls = new Map();
  #listeners = new Set();

  constructor(url, seed) {
    this.key = createPrivateKey({ key: Buffer.concat([PKCS8, Buffer.from(seed, "hex")]), format: "der", type: "pkcs8" });
    this.address = createPublicKey(this.key).export({ format: "der", type: "spki" }).subarray(-32).toString("hex");
    this.socket = new WebSocket(url);
    this.socket.onmessage = (event) => this.#received(JSON.parse(event.data));
  }

  async connect(l2psUid) {
    await new Promise((open, fail) => Object.assign(this.socket, { onopen: open, onerror: fail }));
    const timestamp = Date.now();
    const proof = sign(null, Buffer.from(`register:${this.address}:${timestamp}`), this.key).toString("hex");
    await this.call("register", { publicKey: this.address, l2psUid, proof }, timestamp);
  }

  call(type, payload, timestamp = Date.now()) {
    const requestId = `req_${timestamp}_${randomBytes(5).toString("hex")}`;
    const answer = new Promise((resolve, reject) => this.#calls.set(requestId, { resolve, reject }));
    this.socket.send(JSON.stringify({ type, payload, timestamp, requestId }));
    return answer;
  }

  onMessage(listener) {
    this.#listeners.add(listener);
  }

  #received({ type, payload, requestId }) {
    const call = this.#calls.get(requestId);
    if (call) {
      this.#calls.delete(requestId);
      if (type === "error") call.reject(new Error(payload.message));
      else call.resolve(payload);
    } else if (type === "message") {
      for (const listener of this.#listeners) listener(payload);
    }
  }
}

let peer;

const orders = {
  async connectThenListen({ url, seed, network }) {
    peer = new Peer(url, seed);
    await peer.connect(network);
    peer.onMessage((message) => say({ event: "message", from: message.from, text: message.messageHash }));
    return peer.address;
  },
  async sendAll({ to, texts }) {
    const encrypted = { ciphertext: "Y3Q=", nonce: "bm9uY2U=" };
    for (const messageHash of texts) await peer.call("send", { to, encrypted, messageHash });
  },
  async disconnect() {
    await new Promise((closed) => {
      peer.socket.onclose = closed;
      peer.socket.close();
    });
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const order = JSON.parse(line);
  try {
    say({ done: order.do, result: (await orders[order.do](order)) ?? null });
  } catch (error) {
    say({ failed: order.do, reason: error.message });
  }
}
process.exit(0);
