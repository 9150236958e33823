# yaml-language-server: $schema=lesson.schema.json
# Source: ZooKeeper Overview; ZooKeeper Internals, "Active Messaging".
title: {en: A write, zh: 一次写入}
group: {en: Start here, zh: 从这里开始}
about:
  en: What ZooKeeper is for, and how three servers keep one value safe.
  zh: ZooKeeper 有什么用，三台服务器又如何保管好同一个值。
servers: 3
# With this seed, the leader stores the write before server 1 does.
seed: 1
steps:
  - title:
      en: ZooKeeper stores the small facts that programs must agree on, such as settings.
      zh: 多个程序需要共用配置之类的少量数据，ZooKeeper 就负责保管它们。
    show: overview
    draw: [3, clients]
    do: [start all, "A@3: create /x 5"]
    until: [3 is LEADING, all have committed /x, A receives Created]
  - title:
      en: Here, one server stores x = 5 for a program, which is its client.
      zh: 这台服务器保存着 x = 5，使用它的程序叫做客户端。
    show: overview
    draw: [3, clients, values]
  - title:
      en: If that server fails, nobody can read the value.
      zh: 这台服务器一旦宕机，就谁也读不到这个值了。
    show: overview
    do: crash all
    until: A receives Disconnected
  - title:
      en: So ZooKeeper runs on several servers, and each keeps a copy.
      zh: 所以 ZooKeeper 同时运行在多台服务器上，每台都保存一份副本。
    show: overview
    draw: [clients, values]
    do: start all
    until: [3 is LEADING, all serve, A receives SyncConnected]
  - title:
      en: One server, the leader, puts all writes in order for its followers.
      zh: 其中一台是 Leader，负责给所有写入排定顺序；其余的是 Follower（跟随者）。
    show: overview
    draw: [clients, values, states]
  - title:
      en: Suppose that server 2 is overloaded, and pauses for a moment.
      zh: 假设服务器 2 负载太高，暂时卡住了。
    show: overview
    do: pause 2
  - title:
      en: The client sends a write, which changes x to 8.
      zh: 客户端发来一次写入：把 x 改成 8。
    show: overview
    do: "A: set -s /x 8"
    until: 3 has sent PROPOSAL
  - title:
      en: The leader stores the write, which is dashed because it is not final yet.
      zh: Leader 先把这次写入存下来。虚线框表示它还没有生效。
    show: overview
    until: 3 is ahead of 2
  - title:
      en: The leader proposes the write to both followers.
      zh: Leader 向两个 Follower 提议这次写入。
    show: overview
    messages: [PROPOSAL]
    until: 1 is ahead of 2
  - title:
      en: Server 1 has stored the write, and replies.
      zh: 服务器 1 存好之后，回复 Leader。
    show: overview
    messages: [ACK]
    question:
      ask: {en: "Must the leader wait for server 2?", zh: Leader 必须等服务器 2 吗？}
      answers: [{en: "Yes, it needs every server", zh: 必须等，一台也不能少}, {en: "No, two servers are enough", zh: 不用等，两台就够了}]
      right: 2
      why:
        en: More than half of the servers are enough. Otherwise, one slow server would stop all writes.
        zh: 超过半数就够了。否则只要有一台变慢，所有写入都会被拖住。
  - title:
      en: Two of three servers are a majority, which is called a quorum.
      zh: 三台中有两台存好了，已经过半，这叫达到法定人数 (quorum)。
    show: overview
  - title:
      en: So the leader commits the write, which makes it final.
      zh: 于是 Leader 提交这次写入，也就是让它正式生效。
    show: overview
    until: 3 has committed /x
  - title:
      en: The leader tells the followers to commit, and answers the client.
      zh: Leader 通知 Follower 提交，同时答复客户端。
    show: overview
    messages: [COMMIT]
    until: [1 has committed /x, 1 ms has passed]
  - title:
      en: The slow follower catches up, so all copies are equal again.
      zh: 卡住的 Follower 恢复后赶了上来，三份副本又一致了。
    show: overview
    do: resume 2
    until: [all have the same log, all have committed /x]
  - title:
      en: "This protocol is called Zab: propose, wait for a quorum, and commit."
      zh: 先提议，过半确认，再提交：这套协议就叫 Zab。
    show: overview
    draw: [values, states]
  - title: {en: Write while a server is down, zh: 在一台服务器宕机时写入}
    draw: [clients, values, states]
    setup: [start all, "A@3: create /x 5"]
    goals:
      - text:
          en: Crash server 1.
          zh: 让服务器 1 宕机。
        when: [1 is CRASHED]
      - text:
          en: Commit x = 8 on the other two servers.
          zh: 在另外两台服务器上提交 x = 8。
        when: [2 and 3 have committed /x, 2 is ahead of 1]
    hints:
      - en: Click server 1, and then choose the command under Write.
        zh: 先单击服务器 1，再从“写入”中选择命令。
      - en: If you wrote first or crashed a second server, click Start again.
        zh: 如果先写入了，或者让两台服务器宕机了，请单击“重新开始”。
    allow: [crash, "A: set /x 8"]
    fewest: 2
    solution: [crash 1, "A: set /x 8"]
    success:
      en: Two of three servers are a quorum, so the write did not need server 1.
      zh: 三台中有两台就已过半，这次写入用不着服务器 1。
end: [3 is LEADING, all have the same log, A receives dataVersion = 1]
