# yaml-language-server: $schema=lesson.schema.json
title: {en: A lock without a herd, zh: 没有羊群效应的锁}
about:
  en: Everybody draws a number and watches the one before.
  zh: 每个人取一个号，只看前一号。
servers: 3
steps:
  - title: {en: Three draw a number, zh: 三个客户端取号}
    text:
      en: Each client creates an ephemeral znode with a sequence number. The smallest number has the lock. That is A.
      zh: 每个客户端创建一个带序号的临时节点。序号最小的持有锁，也就是 A。
    do: [start all, "A@1: create /lock", "A: create -e -s /lock/n- A", "B@1: create -e -s /lock/n- B", "C@1: create -e -s /lock/n- C"]
    until: [C is told n-0000000002]
    slower: 30
  - title: {en: Each watches the one before, zh: 各自监视前一号}
    text:
      en: B watches A's znode, C watches B's. Nobody watches them all.
      zh: B 监视 A 的节点，C 监视 B 的节点，谁也不必监视所有节点。
    do: ["B: get -w /lock/n-0000000000", "C: get -w /lock/n-0000000001"]
    until: [all serve]
    question:
      ask: {en: "A gives the lock back. Who is told?", zh: A 释放锁，谁会收到通知？}
      answers: [{en: B, zh: B}, {en: C, zh: C}, {en: Both, zh: 都会}]
      right: 1
      why:
        en: B alone watches A's znode, and B is the next.
        zh: 只有 B 监视 A 的节点，而 B 正是下一个。
  - title: {en: B has the lock, zh: A 释放锁}
    text:
      en: One client is woken, and it is the right one. This is the lock of ZooKeeper's own recipes. The next lesson elects a leader in the same way.
      zh: 只唤醒一个客户端，而且正是该唤醒的那个。ZooKeeper 官方文档 (recipes) 里的锁就是这样实现的。下一课用同样的办法选举 Leader。
    do: ["A: quit"]
    until: [B is told NodeDeleted /lock/n-0000000000, C is told nothing, 1 s has passed]
end: [all serve]
