//! Takes part in the gossip of a Parley network with rust-libp2p.

use std::error::Error;

use libp2p::{gossipsub, noise, tcp, yamux, Multiaddr, Swarm, SwarmBuilder};

/// Joins through one of the nodes.
pub fn join(node: Multiaddr) -> Result<Swarm<gossipsub::Behaviour>, Box<dyn Error>> {
    let config = gossipsub::ConfigBuilder::default()
        .validation_mode(gossipsub::ValidationMode::Anonymous)
        .message_id_fn(|message| blake3::hash(&message.data).as_bytes().to_vec().into())
        .max_transmit_size(1 << 20)
        .build()?;
    let mut gossip = gossipsub::Behaviour::new(gossipsub::MessageAuthenticity::Anonymous, config)?;
    gossip.subscribe(&gossipsub::IdentTopic::new("p2p-mes/commands"))?;
    let mut swarm = SwarmBuilder::with_new_identity()
        .with_tokio()
        .with_tcp(tcp::Config::default(), noise::Config::new, yamux::Config::default)?
        .with_behaviour(|_| gossip)?
        .build();
    swarm.dial(node)?;
    Ok(swarm)
}
