# yaml-language-server: $schema=lesson.schema.json
# Source: QuorumPeer (run); Follower (followLeader); Leader (getEpochToPropose).
title: {en: The leader's process is killed, zh: Leader 进程被杀死}
group: {en: Leader election, zh: Leader 选举}
about:
  en: What the other servers do when the leader fails, and what happens when it restarts.
  zh: Leader 发生故障时其他服务器会怎么做，它重启之后又会怎样。
servers: 3
steps:
  - title: {en: A healthy ensemble, zh: 正常运行的集群}
    text:
      en: >-
        Server 3 is the leader in epoch 1. Servers 1 and 2 are its followers, and each of them keeps a
        connection to it. A client has written some data, and all three servers have the same zxid.
      zh: 服务器 3 是纪元 1 的 Leader。服务器 1 和服务器 2 是它的 Follower，各自与它保持着一条连接。客户端写入过一些数据，三台服务器的 zxid 相同。
    show: votes
    # Without a write, an Apache follower that joined late has the zxid 1·0 and wins the next election.
    do: [start all, "A@3: create /app", "A: quit"]
    until: [3 is LEADING, all serve, epoch is 1, all have the same log, 50 ms have passed]
    question:
      ask:
        en: Server 3 crashes now. What do the other servers do?
        zh: 现在服务器 3 崩溃，其余服务器会怎么做？
      answers:
        - {en: Elect server 1, zh: 选举服务器 1}
        - {en: Elect server 2, zh: 选举服务器 2}
        - {en: Wait for server 3, zh: 等待服务器 3 恢复}
      right: 2
      why:
        en: >-
          Two of three servers are still a quorum. Their epochs and zxids are equal, so the larger server ID
          wins.
        zh: 三台中还剩两台，仍达到法定人数。它们的纪元和 zxid 都相同，所以服务器 ID 大的胜出。
  - title: {en: The followers lose their leader, zh: Follower 失去 Leader}
    text:
      en: >-
        Server 3 has crashed, and its connections have closed. Servers 1 and 2 stop serving clients
        immediately, return to the LOOKING state and start a new election.
      zh: 服务器 3 崩溃，与它的连接随之断开。服务器 1 和服务器 2 立即停止为客户端提供服务，回到 LOOKING 状态，开始新的选举。
    show: votes
    do: crash 3
    until: [1 and 2 are LOOKING, 1 and 2 are in round 2]
    slower: 1000
  - title: {en: A new leader, zh: 新的 Leader}
    text:
      en: >-
        Server 2 wins the election and starts epoch 2. The ensemble was unavailable for little more than the
        final wait of 200 ms. If the leader had gone silent instead, its followers would first have missed its
        heartbeats for ten seconds.
      zh: 服务器 2 当选，并开启纪元 2。集群不可用的时间，只比最后等待的 200 ms 略长。如果 Leader 只是没了动静，连接并未断开，Follower 就要先空等十秒的心跳。
    show: votes
    until: [2 is LEADING, 1 and 2 serve, epoch is 2]
  - title: {en: The old leader restarts, zh: 原来的 Leader 重启}
    text:
      en: >-
        Server 3 restarts and finds that a quorum already follows server 2. It does not take its old role
        back. It accepts epoch 2 and becomes a follower.
      zh: 服务器 3 重启后，发现跟随服务器 2 的服务器已经达到法定人数。它不会夺回原来的角色，而是接受纪元 2，成为 Follower。
    show: votes
    do: start 3
    until: [3 is FOLLOWING, all serve]
    slower: 300
end: [2 is LEADING, all serve, epoch is 2, all have the same log]
