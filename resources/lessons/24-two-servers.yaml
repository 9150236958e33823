# yaml-language-server: $schema=lesson.schema.json
# Source: Getting Started Guide, "Running Replicated ZooKeeper"; Leader (lead).
title: {en: An ensemble of two, zh: 两台服务器的集群}
group: {en: Reference, zh: 参考}
about:
  en: Whether a second server makes ZooKeeper more reliable than a single server.
  zh: 增加第二台服务器，是否比只用一台更可靠。
servers: 2
steps:
  - title: {en: Two servers, zh: 两台服务器}
    text:
      en: This ensemble has only two servers. Server 2 is the leader, and server 1 is its follower.
      zh: 这个集群只有两台服务器。服务器 2 是 Leader，服务器 1 是它的 Follower。
    show: votes
    do: start all
    until: [2 is LEADING, all serve]
    question:
      ask: {en: "The follower crashes. What does the leader do?", zh: Follower 崩溃后，Leader 会怎样？}
      answers:
        - {en: It stops serving clients, zh: 停止提供服务}
        - {en: It continues by itself, zh: 独自继续提供服务}
      right: 1
      why:
        en: >-
          One of two is not more than half. If it were enough, a broken link would leave two leaders that
          accept different writes.
        zh: 两台中的一台没有过半。假如一台就够，那么链路一断，就会出现两个各自接受写入的 Leader。
  - title: {en: The follower crashes, zh: Follower 崩溃}
    text:
      en: >-
        The quorum is 2 of 2, so server 2 steps down and is LOOKING. The ensemble stops if either server
        fails, which makes it less available than a single server.
      zh: 法定人数是两台，所以服务器 2 不再担任 Leader，进入 LOOKING 状态。任何一台发生故障，集群都会停止服务，可用性反而不如单台服务器。
    show: votes
    do: crash 1
    until: [2 is LOOKING, 2 votes for 2]
    within: 60 s
    slower: 30
  - title: {en: The follower restarts, zh: Follower 重启}
    text:
      en: >-
        Server 1 restarts, and the ensemble serves clients again. Two servers tolerate no failure. The
        smallest ensemble that tolerates one has three servers.
      zh: 服务器 1 重启，集群恢复服务。两台服务器不能容忍任何故障。要容忍一台故障，至少需要三台服务器。
    show: votes
    do: start 1
    until: [2 is LEADING, all serve]
    within: 90 s
end: [2 is LEADING, 1 is FOLLOWING, all serve]
