# yaml-language-server: $schema=lesson.schema.json
title: {en: The larger zxid beats the larger id, zh: zxid 大的胜过 id 大的}
about:
  en: Why a server that has missed something does not lead.
  zh: 缺少事务的服务器为什么不能当 Leader。
servers: 3
steps:
  - title: {en: All have the same log, zh: 日志都相同}
    text:
      en: 1 and 2 start first, so 2 leads. A client creates a znode. 3 starts last and gets it, too. The number beneath each id is the zxid of the last transaction in its log.
      zh: 1 和 2 先启动，所以 2 当选。客户端创建了一个节点。3 最后启动，也同步到了这个节点。每个 id 下面的数字是日志中最后一个事务的 zxid。
    do: [start 1 2, create /early, start 3]
    until: [2 is LEADING, all serve, all have the same log]
    slower: 30
  - title: {en: 3 misses a transaction, zh: 3 错过了一个事务}
    text:
      en: 3 is stopped. Then a client writes once more. Two of three acknowledge it, so it is committed, and 3 knows nothing of it.
      zh: 停止 3，然后客户端再写一次。三台中有两台确认，事务就提交了，而 3 对此一无所知。
    do: [stop 3, create /late]
    until: [1 and 2 have the same log, 1 is ahead of 3]
  - title: {en: Everything stops, zh: 全部停止}
    text:
      en: Now 1 and 2 crash as well. What they have acknowledged is on their disks.
      zh: 现在 1 和 2 也崩溃了。它们确认过的写入都在磁盘上。
    do: crash 1 2
    until: nobody is LEADING
    question:
      ask: {en: "1 and 3 start together. Who leads?", zh: 同时启动 1 和 3，谁当选？}
      answers: ["1", "3"]
      right: 1
      why:
        en: The epochs are the same, so the larger zxid decides. If 3 led, the last write would be lost.
        zh: 纪元相同，于是比较 zxid。如果 3 当选，最后一次写入就会丢失。
  - title: {en: 1 and 3 elect, zh: 1 和 3 选举}
    text:
      en: 3 has the larger id, but 1 has the larger zxid. Ids are only looked at where the logs are equally long.
      zh: 3 的 id 更大，但 1 的 zxid 更大。只有日志一样新时才比较 id。
    do: start 1 3
    until: [1 and 3 vote for 1, 1 has a majority]
    slower: 300
  - title: {en: 3 gets what it missed, zh: 补上缺少的事务}
    text:
      en: The leader compares the two logs and sends what is missing. Then both serve.
      zh: Leader 比较两份日志，把缺少的部分发过去，然后两台都开始服务。
    until: [1 is LEADING, 3 is FOLLOWING, 1 and 3 serve]
end: [1 is LEADING, 1 and 3 have the same log]
