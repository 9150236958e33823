# yaml-language-server: $schema=lesson.schema.json
# Source: Recipes, "Locks" and "Leader Election" (the herd effect).
title: {en: A simple lock, zh: 简单的锁}
group: {en: Reference, zh: 参考}
about:
  en: A lock that consists of one ephemeral znode, and why it does not scale.
  zh: 只用一个临时节点实现的锁，以及它为什么难以扩展。
servers: 3
steps:
  - title: {en: Client A takes the lock, zh: 客户端 A 获得锁}
    text:
      en: >-
        Only one client can create /lock, and that client holds the lock. Client A is first. The znode is
        ephemeral, so the lock is released even if its holder crashes.
      zh: 只有一个客户端能成功创建 /lock，它就是锁的持有者。客户端 A 抢先一步。这是临时节点，所以即使持有者宕机，锁最终也会被释放。
    show: clients
    do: [start all, "A@1: create -e /lock"]
    until: A receives Created /lock
    holders: [A]
    labels:
      A: {en: holds the lock, zh: 持有锁}
  - title: {en: Three clients wait, zh: 三个客户端等待}
    text:
      en: >-
        Three more clients try to create /lock, and fail because it already exists. Each of them watches the
        znode, and will try again when it is deleted.
      zh: 另外三个客户端也尝试创建 /lock，但节点已经存在，所以都失败了。它们各自监听这个节点，等它被删除后再重试。
    show: clients
    do:
      - "B@2: create -e /lock"
      - "B: stat -w /lock"
      - "C@3: create -e /lock"
      - "C: stat -w /lock"
      - "D@1: create -e /lock"
      - "D: stat -w /lock"
    until: [B receives already exists, C receives already exists, D receives already exists]
    labels:
      B: {en: waiting, zh: 等待中}
      C: {en: waiting, zh: 等待中}
      D: {en: waiting, zh: 等待中}
    question:
      ask:
        en: Suppose that 1,000 clients are waiting. How many requests fail after one release?
        zh: 假设有 1000 个客户端在等待，释放一次锁会导致多少个请求失败？
      answers: [{en: None, zh: 没有}, {en: About 10, zh: 约 10 个}, {en: "999", zh: 999 个}]
      right: 3
      why:
        en: Every waiting client is notified and tries to create the znode, but only one of them can succeed.
        zh: 每个等待中的客户端都会收到通知，并尝试创建节点，但只有一个能成功。
  - title: {en: Every client is notified, zh: 所有客户端都收到通知}
    text:
      en: >-
        Client A releases the lock by deleting /lock. All three waiting clients watch the same znode, so all
        of them receive NodeDeleted.
      zh: 客户端 A 删除 /lock，释放了锁。三个等待中的客户端监听的是同一个节点，所以都收到 NodeDeleted。
    show: clients
    do: "A: delete /lock"
    until: [B receives NodeDeleted, C receives NodeDeleted, D receives NodeDeleted]
    holders: []
    labels:
      A: {en: released the lock, zh: 已释放锁}
      B: {en: notified, zh: 收到通知}
      C: {en: notified, zh: 收到通知}
      D: {en: notified, zh: 收到通知}
  - title: {en: Only one client succeeds, zh: 只有一个客户端成功}
    text:
      en: >-
        All three try again, but only client C succeeds. Waking many clients when only one can proceed is
        called the herd effect. The lock is also unfair, because client B had waited longer. Apache's recipe
        avoids both problems.
      zh: 三个客户端都重试，但只有客户端 C 成功。唤醒一大群客户端，却只有一个能继续，这称为羊群效应。这种锁也不公平，因为客户端 B 等得更久。Apache 推荐的加锁方法没有这两个问题。
    show: clients
    do:
      - "C: create -e /lock"
      - "B: create -e /lock"
      - "B: stat -w /lock"
      - "D: create -e /lock"
      - "D: stat -w /lock"
    until: [C receives Created /lock, B receives already exists, D receives already exists]
    holders: [C]
    labels:
      B: {en: waiting again, zh: 继续等待}
      C: {en: holds the lock, zh: 持有锁}
      D: {en: waiting again, zh: 继续等待}
end: all serve
