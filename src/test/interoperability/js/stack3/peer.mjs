// Takes part in the gossip of a network until its standard input ends.
//
// It is given the address of a node and prints "ready" with its own. Then it prints the id of each message that it hears.
// A line of input, "dial" with an address, names another peer.
import { createInterface } from 'node:readline'
import { multiaddr } from '@multiformats/multiaddr'
import { blake3 } from '@noble/hashes/blake3.js'
import { join } from './join.mjs'

const known = [process.argv[2]]
const node = await join(known[0])
const own = node.getMultiaddrs().map(String).find(address => address.startsWith('/ip4/127.0.0.1/'))
console.log(`ready ${own}`)
node.services.gossip.addEventListener('gossipsub:message', ({ detail }) => {
  console.log(Buffer.from(blake3(detail.msg.data)).toString('hex', 0, 8))
})

// Does nothing while there is a connection.
setInterval(() => known.forEach(address => node.dial(multiaddr(address)).catch(() => {})), 3000)
const input = createInterface({ input: process.stdin })
input.on('line', line => {
  const address = line.replace('dial ', '')
  // Also when there is a connection: then there are two.
  node.dial(multiaddr(address), { force: true }).catch(() => {})
  known.push(address)
})
input.on('close', () => process.exit(0))
