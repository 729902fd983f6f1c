//! Runs a Parley node and talks to it with rust-libp2p.
//!
//! It needs target/parley.jar, so run "mvn -q -DskipTests package" first, then "cargo test" here.

mod parley;

use std::{io, process::Command, time::Duration};

use futures::prelude::*;
use libp2p::{
    gossipsub, identify,
    identity::Keypair,
    kad, noise, request_response as requests,
    swarm::{NetworkBehaviour, SwarmEvent},
    tcp, yamux, Multiaddr, StreamProtocol, Swarm, SwarmBuilder,
};
use parley::{run, until, until_true, Parley};
use peers::join;

const TOPIC: &str = "p2p-mes/commands";

/// A peer with more than gossip.
#[derive(NetworkBehaviour)]
struct Peer {
    identify: identify::Behaviour,
    gossip: gossipsub::Behaviour,
    kad: kad::Behaviour<kad::store::MemoryStore>,
    sync: requests::Behaviour<Frames>,
}

/// A length in four bytes, and so many bytes.
#[derive(Clone, Default)]
struct Frames;

impl requests::Codec for Frames {
    type Protocol = StreamProtocol;
    type Request = Vec<u8>;
    type Response = Vec<u8>;

    async fn read_request<T: AsyncRead + Unpin + Send>(&mut self, _: &StreamProtocol, _: &mut T) -> io::Result<Vec<u8>> {
        Err(io::ErrorKind::Unsupported.into())
    }

    async fn read_response<T: AsyncRead + Unpin + Send>(&mut self, _: &StreamProtocol, io: &mut T) -> io::Result<Vec<u8>> {
        let mut length = [0; 4];
        io.read_exact(&mut length).await?;
        let mut frame = vec![0; u32::from_be_bytes(length).min(1 << 24) as usize];
        io.read_exact(&mut frame).await?;
        Ok(frame)
    }

    async fn write_request<T: AsyncWrite + Unpin + Send>(&mut self, _: &StreamProtocol, io: &mut T, frame: Vec<u8>) -> io::Result<()> {
        io.write_all(&(frame.len() as u32).to_be_bytes()).await?;
        io.write_all(&frame).await?;
        io.close().await
    }

    async fn write_response<T: AsyncWrite + Unpin + Send>(&mut self, _: &StreamProtocol, _: &mut T, _: Vec<u8>) -> io::Result<()> {
        Err(io::ErrorKind::Unsupported.into())
    }
}

fn peer(key: Keypair, max_transmit_size: usize) -> Swarm<Peer> {
    let id = key.public().to_peer_id();
    let config = gossipsub::ConfigBuilder::default()
        .validation_mode(gossipsub::ValidationMode::Anonymous)
        .message_id_fn(|message| blake3::hash(&message.data).as_bytes().to_vec().into())
        .max_transmit_size(max_transmit_size)
        .build()
        .unwrap();
    let mut gossip = gossipsub::Behaviour::new(gossipsub::MessageAuthenticity::Anonymous, config).unwrap();
    gossip.subscribe(&gossipsub::IdentTopic::new(TOPIC)).unwrap();
    let sync = [(StreamProtocol::new("/p2p-mes/sync/2.0.0"), requests::ProtocolSupport::Outbound)];
    let table = kad::Config::new(StreamProtocol::new("/p2p-mes/kad/1.0.0"));
    let behaviour = Peer {
        identify: identify::Behaviour::new(identify::Config::new("/p2p-mes/1.0.0".into(), key.public())),
        gossip,
        kad: kad::Behaviour::with_config(id, kad::store::MemoryStore::new(id), table),
        sync: requests::Behaviour::new(sync, requests::Config::default()),
    };
    let mut swarm = SwarmBuilder::with_existing_identity(key)
        .with_tokio()
        .with_tcp(tcp::Config::default(), noise::Config::new, yamux::Config::default)
        .unwrap()
        .with_behaviour(|_| behaviour)
        .unwrap()
        .with_swarm_config(|config| config.with_idle_connection_timeout(Duration::from_secs(300)))
        .build();
    swarm.listen_on("/ip4/127.0.0.1/tcp/0".parse().unwrap()).unwrap();
    swarm
}

async fn connected(node: &Parley, max_transmit_size: usize) -> Swarm<Peer> {
    let mut swarm = peer(Keypair::generate_secp256k1(), max_transmit_size);
    connect(&mut swarm, &node.address).await;
    until(&mut swarm, "the node subscribes", |_, event| match event {
        SwarmEvent::Behaviour(PeerEvent::Gossip(gossipsub::Event::Subscribed { .. })) => Some(()),
        _ => None,
    })
    .await;
    swarm
}

async fn connect<B: NetworkBehaviour>(swarm: &mut Swarm<B>, to: &Multiaddr) {
    swarm.dial(to.clone()).unwrap();
    until(swarm, "a connection", |_, event| match event {
        SwarmEvent::ConnectionEstablished { .. } => Some(()),
        SwarmEvent::OutgoingConnectionError { error, .. } => panic!("{error}"),
        _ => None,
    })
    .await
}

/// A message of 300 bytes or more that no version of Parley knows: it is counted, and not passed on.
fn unknown(number: usize, length: usize) -> Vec<u8> {
    let mut message = vec![0xa1, 0x61, b'x'];
    match u16::try_from(length) {
        Ok(short) => message.extend([&[0x59][..], &short.to_be_bytes()].concat()),
        Err(_) => message.extend([&[0x5a][..], &(length as u32).to_be_bytes()].concat()),
    }
    let end = message.len() + length;
    message.extend((number as u32).to_be_bytes());
    message.resize(end, 0);
    message
}

async fn next_message(swarm: &mut Swarm<Peer>) {
    until(swarm, "a message of a user", |_, event| match event {
        SwarmEvent::Behaviour(PeerEvent::Gossip(gossipsub::Event::Message { .. })) => Some(()),
        _ => None,
    })
    .await
}

#[tokio::test]
async fn messages_of_users_reach_rust() {
    let node = Parley::start();
    let mut swarm = join(node.address.clone()).unwrap();
    until(&mut swarm, "the node subscribes", |_, event| match event {
        SwarmEvent::Behaviour(gossipsub::Event::Subscribed { .. }) => Some(()),
        _ => None,
    })
    .await;

    node.write(200);

    until(&mut swarm, "a message of a user", |_, event| match event {
        SwarmEvent::Behaviour(gossipsub::Event::Message { .. }) => Some(()),
        _ => None,
    })
    .await;
}

/// Rust opens a stream for gossip on each connection, and uses all of them.
#[tokio::test]
async fn gossip_goes_on_over_two_connections() {
    let node = Parley::start();
    let mut swarm = connected(&node, 1 << 20).await;

    connect(&mut swarm, &node.address).await;

    for number in 0..300 {
        swarm
            .behaviour_mut()
            .gossip
            .publish(gossipsub::IdentTopic::new(TOPIC), unknown(number, 300))
            .unwrap();
        run(&mut swarm, Duration::from_millis(5)).await;
    }
    until_true(&mut swarm, "the node has all messages", || node.received() == 300).await;
    node.write(200);
    next_message(&mut swarm).await;
}

/// Rust closes the stream when a message is longer than its limit, and gives up after the fifth time.
#[tokio::test]
async fn short_messages_arrive_after_many_that_are_too_long_for_rust() {
    let node = Parley::start();
    let mut swarm = connected(&node, 65_536).await;
    // With pauses, in which a node may open its stream again.
    for _ in 0..6 {
        let mut writing = node.write(65_536);
        until_true(&mut swarm, "the long texts are sent", || writing.try_wait().unwrap().is_some()).await;
        assert!(writing.wait().unwrap().success());
        run(&mut swarm, Duration::from_secs(5)).await;
    }

    node.write(200);

    next_message(&mut swarm).await;
}

/// A relay with a larger limit would be banned for what somebody else wrote.
#[tokio::test]
async fn a_peer_stays_welcome_after_a_message_that_is_too_long_for_the_node() {
    let node = Parley::start();
    let mut swarm = connected(&node, 3 << 20).await;
    swarm
        .behaviour_mut()
        .gossip
        .publish(gossipsub::IdentTopic::new(TOPIC), unknown(0, 1_100_000))
        .unwrap();
    run(&mut swarm, Duration::from_secs(5)).await;

    swarm
        .behaviour_mut()
        .gossip
        .publish(gossipsub::IdentTopic::new(TOPIC), unknown(1, 300))
        .unwrap();

    until_true(&mut swarm, "the node has the short message", || node.received() == 1).await;
}

#[tokio::test]
async fn a_node_that_crashed_finds_the_peers_that_had_dialled_it() {
    let node = Parley::start();
    let mut swarm = connected(&node, 1 << 20).await;
    // A node saves the addresses of its peers once a minute.
    run(&mut swarm, Duration::from_secs(65)).await;

    let _node = node.crash();

    until(&mut swarm, "the node dials", |_, event| match event {
        SwarmEvent::ConnectionEstablished { endpoint, .. } if endpoint.is_listener() => Some(()),
        _ => None,
    })
    .await;
}

#[tokio::test]
async fn peers_with_other_types_of_keys_connect() {
    let node = Parley::start();
    let generate = "openssl genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048 | openssl pkcs8 -topk8 -nocrypt -outform DER";
    let mut rsa = Command::new("sh").args(["-c", generate]).output().unwrap().stdout;
    for key in [
        Keypair::generate_ecdsa(),
        Keypair::generate_ed25519(),
        Keypair::rsa_from_pkcs8(&mut rsa).unwrap(),
    ] {
        let mut swarm = peer(key, 1 << 20);
        connect(&mut swarm, &node.address).await;
        until(&mut swarm, "the node introduces itself", |_, event| match event {
            SwarmEvent::Behaviour(PeerEvent::Identify(identify::Event::Received { .. })) => Some(()),
            _ => None,
        })
        .await;
    }
}

#[tokio::test]
async fn a_kademlia_server_in_rust_is_found() {
    let node = Parley::start();
    let mut server = peer(Keypair::generate_secp256k1(), 1 << 20);
    let wanted = *server.local_peer_id();
    server.behaviour_mut().kad.set_mode(Some(kad::Mode::Server));
    connect(&mut server, &node.address).await;
    tokio::spawn(async move {
        loop {
            server.select_next_some().await;
        }
    });

    let mut client = peer(Keypair::generate_secp256k1(), 1 << 20);
    client.behaviour_mut().kad.set_mode(Some(kad::Mode::Client));
    connect(&mut client, &node.address).await;

    for _ in 0..60 {
        client.behaviour_mut().kad.get_closest_peers(wanted);
        let found = until(&mut client, "an answer", |_, event| match event {
            SwarmEvent::Behaviour(PeerEvent::Kad(kad::Event::OutboundQueryProgressed {
                result: kad::QueryResult::GetClosestPeers(result),
                ..
            })) => Some(result.is_ok_and(|found| found.peers.iter().any(|peer| peer.peer_id == wanted))),
            _ => None,
        })
        .await;
        if found {
            return;
        }
        run(&mut client, Duration::from_secs(1)).await;
    }
    panic!("the server was not found");
}

/// Rust opens a stream for each request.
#[tokio::test]
async fn twenty_requests_at_once_are_answered() {
    let node = Parley::start();
    let mut swarm = peer(Keypair::generate_secp256k1(), 1 << 20);
    connect(&mut swarm, &node.address).await;
    let id = *swarm.connected_peers().next().unwrap();

    for _ in 0..20 {
        swarm.behaviour_mut().sync.send_request(&id, b"\xa1\x66Cutoff\xa1\x66domain\x00".to_vec());
    }

    let mut left = 20;
    until(&mut swarm, "all answers", |_, event| match event {
        SwarmEvent::Behaviour(PeerEvent::Sync(requests::Event::Message {
            message: requests::Message::Response { response, .. },
            ..
        })) => {
            assert!(!response.starts_with(b"\xa1\x65Error"));
            left -= 1;
            (left == 0).then_some(())
        }
        SwarmEvent::Behaviour(PeerEvent::Sync(requests::Event::OutboundFailure { error, .. })) => panic!("{error}"),
        _ => None,
    })
    .await;
}
