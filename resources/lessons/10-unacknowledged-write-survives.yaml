# yaml-language-server: $schema=lesson.schema.json
# Source: ZooKeeper Internals, "Summary" (a new leader commits the uncommitted proposals that it has).
title: {en: A write without a response, zh: 没有得到答复的写入}
group: {en: More about the servers, zh: 深入了解服务器}
about:
  en: Why a write can take effect although its client never receives a response.
  zh: 客户端没有得到答复，写入为什么仍然可能生效。
servers: 3
steps:
  - title:
      en: Server 3 leads, and every server has x = 5.
      zh: 服务器 3 是 Leader，每台服务器上都是 x = 5。
    show: overview
    do: [start all, "A@3: create /x 5"]
    until: [3 is LEADING, all serve, all have committed /x, A receives Created]
  - title:
      en: A partition separates the leader from its followers.
      zh: 网络分区把 Leader 和 Follower 隔开了。
    show: overview
    do: split 3
  - title:
      en: The client writes y = 7, which only the leader can store.
      zh: 客户端写入 y = 7，只有 Leader 把它存了下来。
    show: overview
    do: "A: create /y 7"
    until: [3 has logged /y, 1 and 2 have not logged /y, A receives nothing]
  - title:
      en: A power failure stops every server, so the client never receives a response.
      zh: 突然断电，所有服务器都停了，客户端没有得到答复。
    show: overview
    do: [crash all, heal all]
    until: [all are CRASHED, A receives Disconnected]
    question:
      ask:
        en: Servers 1 and 3 restart together. What happens to y = 7?
        zh: 服务器 1 和 3 同时重启，y = 7 会怎样？
      answers:
        - {en: It is committed, zh: 被提交}
        - {en: It is discarded, zh: 被丢弃}
      right: 1
      why:
        en: Server 3 has the newest data, so it wins. A new leader commits everything in its log.
        zh: 服务器 3 的数据最新，所以当选。新 Leader 会提交自己日志里的所有事务。
  - title:
      en: Servers 1 and 3 restart, and vote for the one with the larger zxid.
      zh: 服务器 1 和 3 重启，都把票投给 zxid 更大的那一台。
    show: overview
    draw: [clients, values, states, zxids]
    messages: [VOTE]
    do: start 1 3
    until: 1 and 3 vote for 3
  - title:
      en: Server 3 wins, copies y = 7 to server 1, and commits the write after all.
      zh: 服务器 3 再次当选，把 y = 7 补发给服务器 1，写入就此提交。
    show: overview
    messages: [DIFF]
    until: [3 has sent DIFF to 1, 1 and 3 serve, 1 and 3 have committed /y, A receives SyncConnected]
    within: 60 s
  - title:
      en: The client has reconnected, but cannot know whether its write has succeeded.
      zh: 客户端重新连上了，但它并不知道那次写入是否成功。
    show: overview
    draw: [clients, values, states]
  - title:
      en: So it reads before it retries, and finds that y = 7 exists.
      zh: 所以重试之前要先读一下：原来 y = 7 已经写进去了。
    show: overview
    do: "A: get /y"
    until: A receives 7
end: [3 is LEADING, 1 and 3 have committed /y]
