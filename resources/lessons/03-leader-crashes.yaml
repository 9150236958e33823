# yaml-language-server: $schema=lesson.schema.json
# Source: Administrator's Guide (tickTime=2000, syncLimit=5); Follower (followLeader); LearnerHandler (syncFollower).
title: {en: The leader crashes, zh: Leader 宕机}
group: {en: Start here, zh: 从这里开始}
about:
  en: How the followers notice a dead leader, and why no committed write is lost.
  zh: Follower 如何发现 Leader 宕机，已提交的写入又为什么不会丢。
servers: 3
steps:
  - title:
      en: Server 3 leads, and every server has x = 5.
      zh: 服务器 3 是 Leader，每台服务器上都是 x = 5。
    show: overview
    do: [start all, "A@3+: create /x 5"]
    until: [3 is LEADING, all have committed /x, A receives Created]
  - title:
      en: "The leader sends heartbeats: small, regular messages that show it is alive."
      zh: Leader 定时发出心跳，告诉大家“我还活着”。
    show: overview
    draw: [clients, values, states, heartbeats]
    until: 2000 ms have passed
  - title:
      en: The link between the leader and server 2 fails.
      zh: Leader 和服务器 2 之间的网络断了。
    show: overview
    draw: [clients, values, states]
    do: cut 2 3
  - title:
      en: The other two servers commit x = 8, and server 2 misses it.
      zh: 另外两台提交了 x = 8，服务器 2 错过了这次写入。
    show: overview
    do: "A: set -s /x 8"
    until: [A receives dataVersion = 1, 1 is ahead of 2, 1 and 3 have committed /x]
  - title:
      en: Then the leader loses power, and its heartbeats stop.
      zh: 紧接着 Leader 突然断电，心跳停了。
    show: overview
    # A machine without power does not close its connections.
    do: [isolate 3, crash 3]
    until: A receives Disconnected
    question:
      ask: {en: "Which server will be the next leader?", zh: 谁会成为下一任 Leader？}
      answers: [{en: Server 1, zh: 服务器 1}, {en: Server 2, zh: 服务器 2}, {en: Neither, zh: 谁也当不了}]
      right: 1
      why:
        en: Two servers are still a quorum. Newer data counts before a larger ID, and server 2 lacks x = 8.
        zh: 剩下两台仍然过半。选举先比数据新旧，再比 ID，而服务器 2 缺少 x = 8。
  - title:
      en: The followers wait for a timeout, typically ten seconds, and then start an election.
      zh: Follower 一直等到超时（通常是十秒），然后发起选举。
    show: overview
    until: 1 and 2 are LOOKING
  - title:
      en: Server 1 has the larger zxid, so server 2 votes for it.
      zh: 服务器 1 的 zxid 更大，数据更新，所以服务器 2 改投它。
    show: overview
    draw: [clients, values, states, zxids]
    messages: [VOTE]
    until: 1 and 2 vote for 1
  - title:
      en: Two votes are a quorum, so server 1 becomes the leader.
      zh: 两票已经过半，服务器 1 成为新的 Leader。
    show: overview
    draw: [clients, values, states]
    until: [1 is LEADING, 2 is FOLLOWING]
  - title:
      en: The new leader first sends server 2 the write that it missed.
      zh: 新 Leader 先把服务器 2 错过的写入补发给它。
    show: overview
    messages: [DIFF]
    until: [1 and 2 serve, 1 and 2 have the same log]
  - title:
      en: The client connects to another server by itself.
      zh: 客户端自动连上了另一台服务器。
    show: overview
    until: 500 ms have passed
  - title:
      en: It reads x = 8, because a committed write survives the crash.
      zh: 它读到 x = 8：已提交的写入不会因为宕机而丢失。
    show: overview
    do: "A: get /x"
    until: A receives 8
  - title:
      en: The old leader restarts, finds the new leader, and follows it.
      zh: 原来的 Leader 重启后，发现已经有了新 Leader，就成为 Follower。
    show: overview
    do: [heal all, start 3]
    until: [3 is FOLLOWING, all serve]
  - title: {en: Make server 1 the leader, zh: 让服务器 1 当选}
    draw: [clients, values, states, zxids, epochs]
    setup: [start all, "A@1: create /x 5"]
    goals:
      - text:
          en: Give server 1 a write that server 2 lacks.
          zh: 让服务器 1 拥有一次服务器 2 没有的写入。
        when: [1 is ahead of 2]
      - text:
          en: Let server 1 win an election.
          zh: 让服务器 1 赢得选举。
        when: [1 is LEADING, 1 serves]
    hints:
      - en: A server that is down misses every write.
        zh: 宕机的服务器会错过所有写入。
      - en: Crash the leader before server 2 returns, or server 2 will catch up.
        zh: 先让 Leader 宕机，再启动服务器 2，否则它会赶上来。
    allow: [crash, start, "A: set /x 8"]
    fewest: 4
    solution: [crash 2, "A: set /x 8", crash 3, start 2]
    success:
      en: Server 1 had the larger zxid, and newer data counts before a larger ID.
      zh: 服务器 1 的 zxid 更大，而选举先比数据，再比 ID。
end: [1 is LEADING, all serve, all have the same log]
