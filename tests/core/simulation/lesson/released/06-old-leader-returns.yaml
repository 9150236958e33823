# yaml-language-server: $schema=lesson.schema.json
title: {en: An old leader returns, zh: 旧 Leader 归来}
about:
  en: What becomes of a write that only the old leader has.
  zh: 只写进旧 Leader 日志的内容会怎样。
servers: 5
steps:
  - title: {en: Five servers, zh: 五台服务器}
    text:
      en: 5 leads. A client is connected to it.
      zh: 5 当选 Leader，有一个客户端连着它。
    do: [start all, "A@5: ls /"]
    until: [5 is LEADING, all serve]
    slower: 30
  - title: {en: A write without a majority, zh: 没有过半确认的写入}
    text:
      en: 5 is cut off. It does not know yet, takes the client's write, logs it and proposes it. The proposal reaches nobody.
      zh: 5 被隔离，但它还不知道，仍接受客户端的写入，写进日志并发出提议。提议送不到任何服务器。
    do: [split 5, "A: create /half"]
    until: ["5 is ahead of 1, 2, 3 and 4"]
  - title: {en: "Two leaders?", zh: 两个 Leader？}
    text:
      en: The other four elect 4. For a while 5 may still call itself a leader, but it cannot commit anything. So there are never two whose writes count.
      zh: 其余四台选出 4。5 可能还会自称 Leader 一段时间，但它提交不了任何内容。所以绝不会有两个能让写入生效的 Leader。
    until: [4 is LEADING, "1, 2, 3 and 4 serve", 5 is LOOKING]
    within: 60 s
    slower: 10
    question:
      ask: {en: "5 is connected again. What becomes of /half?", zh: 5 重新连通后，/half 会怎样？}
      answers:
        - {en: All servers get it, zh: 所有服务器都会得到它}
        - {en: It is removed from 5, zh: 从 5 上删除}
        - {en: Only 5 has it, zh: 只有 5 上有}
      right: 2
      why:
        en: It was never committed, and the leader's log decides. 5 has to give it up.
        zh: 它从未提交，而日志以 Leader 为准。5 必须丢弃它。
  - title: {en: 5 is brought level, zh: 5 重新加入}
    text:
      en: 5 finds the new leader and tells it the end of its own log. A leader of Apache's says how far to cut that back (TRUNC); ours sends its whole tree (SNAP). Either way /half is gone, and 5 follows.
      zh: 5 找到新 Leader，报告自己日志的末尾。Apache 的 Leader 会告诉它日志应截断到哪里 (TRUNC)，这里的 Leader 则发送整棵树 (SNAP)。两种做法都会去掉 /half，随后 5 开始跟随。
    do: heal all
    until: [5 is FOLLOWING, all serve]
    within: 90 s
  - title: {en: The next write, zh: 下一次写入}
    text:
      en: It reaches all five. /half is nowhere, and its client was never told that it was written.
      zh: 五台都收到了。/half 已不存在，而它的客户端也从未被告知写入成功。
    do: [create /whole, "B@5: sync /", "B: ls /"]
    until: ["B is told [whole, zookeeper]", all have the same log]
end: [4 is LEADING, 5 is FOLLOWING, all have the same log]
