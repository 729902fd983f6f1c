//! Takes part in the gossip of a network until its standard input ends.
//!
//! It is given the address of a node and prints "ready" with its own. Then it prints the id of each message that it
//! hears. A line of input, "dial" with an address, names another peer.

use std::{error::Error, time::Duration};

use futures::StreamExt;
use libp2p::{
    gossipsub,
    multiaddr::Protocol,
    swarm::{
        dial_opts::{DialOpts, PeerCondition},
        SwarmEvent,
    },
    Multiaddr, PeerId,
};
use tokio::io::{AsyncBufReadExt, BufReader};

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    let node: Multiaddr = std::env::args().nth(1).ok_or("the address of a node is missing")?.parse()?;
    let mut swarm = peers::join(node.clone())?;
    swarm.listen_on("/ip4/127.0.0.1/tcp/0".parse()?)?;
    let mut known = vec![node];
    let mut lines = BufReader::new(tokio::io::stdin()).lines();
    let mut pause = tokio::time::interval(Duration::from_secs(3));
    loop {
        tokio::select! {
            line = lines.next_line() => {
                let Some(line) = line? else { return Ok(()) };
                let address: Multiaddr = line.trim_start_matches("dial ").parse()?;
                // Also when there is a connection: then there are two.
                swarm.dial(address.clone())?;
                known.push(address);
            }
            _ = pause.tick() => {
                for address in &known {
                    // It is an error to be connected already.
                    let _ = swarm.dial(unless_connected(address));
                }
            }
            event = swarm.select_next_some() => match event {
                SwarmEvent::NewListenAddr { address, .. } => println!("ready {address}/p2p/{}", swarm.local_peer_id()),
                SwarmEvent::Behaviour(gossipsub::Event::Message { message, .. }) => {
                    println!("{}", &blake3::hash(&message.data).to_hex()[..16]);
                }
                _ => {}
            }
        }
    }
}

fn unless_connected(address: &Multiaddr) -> DialOpts {
    let peer = address.iter().find_map(|part| match part {
        Protocol::P2p(id) => Some(id),
        _ => None,
    });
    DialOpts::peer_id(peer.unwrap_or_else(PeerId::random))
        .addresses(vec![address.clone()])
        .condition(PeerCondition::DisconnectedAndNotDialing)
        .build()
}
