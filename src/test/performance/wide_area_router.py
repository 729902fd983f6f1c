#!/usr/bin/env python3
"""Connects network namespaces by slow and lossy links: wide_area_router.py HOSTS

It forwards IP packets between TUN devices, since not every kernel has netem. A round trip between two hosts takes 50 to
150 ms, and 1 % of their packets are lost. This machine reaches each host without delay or loss. It needs root, and
everything disappears when its standard input ends.

It first prints a line for each host, with its address and a process in its namespace. Then it answers each command:

  partition HOST…   drops all packets between these hosts and the others; without hosts, it heals the partition
  traffic           prints the bytes of all IP packets that hosts have sent to each other since the last time
"""

import fcntl
import heapq
import itertools
import os
import random
import select
import struct
import subprocess
import sys
import time

SUBNET = "203.0.113"
THIS_MACHINE = 254
# The one-way delays between hosts and the router. Even the first three hosts have the longest round trip.
LINK_SECONDS = (0.0125, 0.0375, 0.0375, 0.0125, 0.025)
LOSS = 0.01

TUNSETIFF = 0x400454CA
IFF_TUN, IFF_NO_PI = 0x0001, 0x1000
MTU = 1500


def open_tun():
    device = os.open("/dev/net/tun", os.O_RDWR)
    request = fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH", b"parley%d", IFF_TUN | IFF_NO_PI))
    return device, request[:16].rstrip(b"\0").decode()


def configure(name, number, enter=()):
    commands = f"address add {SUBNET}.{number}/24 dev {name}\nlink set {name} up\nlink set lo up\n"
    subprocess.run([*enter, "ip", "-batch", "-"], input=commands, text=True, check=True)


def new_namespace():
    """Returns a process that keeps a new namespace alive until this program ends."""
    holder = subprocess.Popen(
        ["unshare", "--net", "sh", "-c", "echo; read _"], stdin=subprocess.PIPE, stdout=subprocess.PIPE
    )
    if not holder.stdout.readline():
        sys.exit("wide_area_router.py: cannot create a network namespace")
    return holder


class Router:
    """Knows each host by the last byte of its address, which is its index plus one."""

    def __init__(self, hosts):
        self.devices = {}
        self.holders = []
        self.separated = set()
        self.traffic = 0
        self.delayed = []
        self.sequence = itertools.count()
        self.devices[THIS_MACHINE], name = open_tun()
        configure(name, THIS_MACHINE)
        for number in range(1, hosts + 1):
            holder = new_namespace()
            self.holders.append(holder)
            self.devices[number], name = open_tun()
            subprocess.run(["ip", "link", "set", name, "netns", str(holder.pid)], check=True)
            configure(name, number, ["nsenter", "--net", f"--target={holder.pid}"])
            print(f"{SUBNET}.{number} {holder.pid}", flush=True)

    def run(self):
        numbers = {device: number for number, device in self.devices.items()}
        while True:
            timeout = max(0, self.delayed[0][0] - time.monotonic()) if self.delayed else None
            for ready in select.select([sys.stdin, *numbers], [], [], timeout)[0]:
                if ready is not sys.stdin:
                    self.forward(numbers[ready], os.read(ready, MTU))
                elif line := sys.stdin.readline():
                    print(self.answer(*line.split()), flush=True)
                else:
                    return
            while self.delayed and self.delayed[0][0] <= time.monotonic():
                _, _, destination, packet = heapq.heappop(self.delayed)
                os.write(self.devices[destination], packet)

    def forward(self, source, packet):
        is_ipv4, destination = packet[0] >> 4 == 4, packet[19]
        if not is_ipv4 or destination not in self.devices:
            return
        if THIS_MACHINE in (source, destination):
            os.write(self.devices[destination], packet)
            return
        self.traffic += len(packet)
        if (source in self.separated) == (destination in self.separated) and random.random() >= LOSS:
            delay = sum(LINK_SECONDS[(host - 1) % len(LINK_SECONDS)] for host in (source, destination))
            heapq.heappush(self.delayed, (time.monotonic() + delay, next(self.sequence), destination, packet))

    def answer(self, command, *arguments):
        if command == "partition":
            self.separated = {int(index) + 1 for index in arguments}
            return "done"
        if command == "traffic":
            traffic, self.traffic = self.traffic, 0
            return traffic
        sys.exit(f"wide_area_router.py: unknown command: {command}")


if __name__ == "__main__":
    Router(int(sys.argv[1])).run()
