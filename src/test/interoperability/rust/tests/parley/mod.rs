//! A running Parley node, and how tests wait.

use std::{
    env, fs,
    io::{BufRead, BufReader, Read, Write},
    net::TcpStream,
    path::PathBuf,
    process::{Child, Command, Stdio},
    sync::atomic::{AtomicU32, Ordering},
    time::Duration,
};

use futures::StreamExt;
use libp2p::{
    swarm::{NetworkBehaviour, SwarmEvent},
    Multiaddr, Swarm,
};

static COUNT: AtomicU32 = AtomicU32::new(0);

fn jar() -> Command {
    let mut command = Command::new("java");
    command.args(["-Xmx200m", "-XX:+UseSerialGC", "-jar"]);
    command.arg(env::var("PARLEY_JAR").unwrap_or("../../../../target/parley.jar".into()));
    command
}

/// A node that ends with its test.
pub struct Parley {
    process: Child,
    data: PathBuf,
    http: String,
    pub address: Multiaddr,
}

impl Parley {
    pub fn start() -> Parley {
        let name = format!("parley-rust-{}-{}", std::process::id(), COUNT.fetch_add(1, Ordering::Relaxed));
        Parley::on(env::temp_dir().join(name))
    }

    fn on(data: PathBuf) -> Parley {
        let mut process = jar()
            .arg("node")
            .args(["--http", "127.0.0.1:0", "--p2p", "/ip4/127.0.0.1/tcp/0", "--data"])
            .arg(&data)
            .stdout(Stdio::piped())
            .spawn()
            .expect("java runs");
        let mut line = String::new();
        BufReader::new(process.stdout.take().unwrap()).read_line(&mut line).unwrap();
        let words: Vec<_> = line.trim().split([' ', '=']).collect();
        let ["ready", "http", http, "p2p", address, ..] = words[..] else {
            panic!("the node did not start; is there a target/parley.jar?")
        };
        let http = http.trim_start_matches("http://").into();
        Parley {
            process,
            data,
            http,
            address: address.parse().unwrap(),
        }
    }

    /// Ends as in a power failure, and starts again.
    pub fn crash(mut self) -> Parley {
        self.process.kill().unwrap();
        self.process.wait().unwrap();
        Parley::on(std::mem::take(&mut self.data))
    }

    /// Lets some users send a few messages, each of so many bytes; the process ends when they are sent.
    pub fn write(&self, bytes: usize) -> Child {
        let url = format!("http://{}", self.http);
        let size = bytes.to_string();
        let options = ["--users", "4", "--chats", "4", "--rate", "3", "--seconds", "2", "--warmup", "0"];
        let mut bench = jar();
        bench.args(["bench", "http", "--node", &url, "--size", &size]).args(options);
        bench.stdout(Stdio::null()).spawn().unwrap()
    }

    /// How many messages of gossip have arrived from other peers.
    pub fn received(&self) -> u64 {
        let mut stream = TcpStream::connect(&self.http).unwrap();
        write!(stream, "GET /node HTTP/1.1\r\nHost: {}\r\nConnection: close\r\n\r\n", self.http).unwrap();
        let mut answer = String::new();
        stream.read_to_string(&mut answer).unwrap();
        let gossip = answer.split("\"gossip\":{").nth(1).unwrap();
        let count = gossip.split("\"received\":").nth(1).unwrap();
        count.split(',').next().unwrap().parse().unwrap()
    }
}

impl Drop for Parley {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
        if !self.data.as_os_str().is_empty() {
            let _ = fs::remove_dir_all(&self.data);
        }
    }
}

/// Runs a swarm until one of its events gives a result.
pub async fn until<B: NetworkBehaviour, T>(
    swarm: &mut Swarm<B>,
    what: &str,
    mut found: impl FnMut(&mut Swarm<B>, SwarmEvent<B::ToSwarm>) -> Option<T>,
) -> T {
    let search = async {
        loop {
            let event = swarm.select_next_some().await;
            if let Some(result) = found(swarm, event) {
                return result;
            }
        }
    };
    let patience = Duration::from_secs(90);
    tokio::time::timeout(patience, search)
        .await
        .unwrap_or_else(|_| panic!("waited in vain: {what}"))
}

/// Runs a swarm until a condition holds, which is looked at now and then.
pub async fn until_true<B: NetworkBehaviour>(swarm: &mut Swarm<B>, what: &str, mut condition: impl FnMut() -> bool) {
    for _ in 0..450 {
        if condition() {
            return;
        }
        run(swarm, Duration::from_millis(200)).await;
    }
    panic!("waited in vain: {what}")
}

/// Runs a swarm for a while.
pub async fn run<B: NetworkBehaviour>(swarm: &mut Swarm<B>, time: Duration) {
    let _ = tokio::time::timeout(time, async {
        loop {
            swarm.select_next_some().await;
        }
    })
    .await;
}
