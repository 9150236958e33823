# yaml-language-server: $schema=lesson.schema.json
# Source: Recipes, "Double Barriers" (the Enter procedure); Programmer's Guide, "ZooKeeper Watches".
title: {en: A barrier, zh: 屏障}
group: {en: Reference, zh: 参考}
about:
  en: How a group of programs waits until all of its members are ready to start.
  zh: 一组程序如何等到所有成员都就绪后再开始。
servers: 3
steps:
  - title: {en: The first client arrives, zh: 第一个客户端到达}
    text:
      en: >-
        A barrier makes programs wait until all of them are ready. This one is for three clients. Client A
        watches /barrier/ready, which does not exist yet, registers with an ephemeral znode and counts the
        children. There is only one, so it waits.
      zh: 屏障让多个程序互相等待，直到全部就绪，这里一共有三个。客户端 A 先监听尚不存在的 /barrier/ready，再创建临时节点来登记，然后统计子节点。只有一个，所以它开始等待。
    show: clients
    do:
      - start all
      - "A@1: create /barrier"
      - "A: stat -w /barrier/ready"
      - "A: create -e /barrier/a"
      - "A: ls /barrier"
    until: A receives [a]
    labels:
      A: {en: waiting, zh: 等待中}
  - title: {en: The second client arrives, zh: 第二个客户端到达}
    text:
      en: >-
        Client B does the same: it sets the watch, registers and counts. It finds two children, so it waits
        too. Its arrival does not wake client A.
      zh: 客户端 B 也一样：设置监听、登记、统计。它数到两个子节点，所以也开始等待。它的到来不会唤醒客户端 A。
    show: clients
    do: ["B@2: stat -w /barrier/ready", "B: create -e /barrier/b", "B: ls /barrier"]
    until: ["B receives [a, b]", A receives nothing]
    labels:
      B: {en: waiting, zh: 等待中}
  - title: {en: The last client arrives, zh: 最后一个客户端到达}
    text:
      en: >-
        Client C sets the watch, registers and counts three children. The group is complete, so client C must
        open the barrier by creating /barrier/ready.
      zh: 客户端 C 设置监听并登记后，数到了三个子节点。成员已经到齐，所以要由它创建 /barrier/ready 来打开屏障。
    show: clients
    do: ["C@3: stat -w /barrier/ready", "C: create -e /barrier/c", "C: ls /barrier"]
    until: C receives [a, b, c]
    labels:
      C: {en: counts three, zh: 数到三个}
    question:
      ask:
        en: Will the three clients be notified at exactly the same time?
        zh: 三个客户端会在完全相同的时刻收到通知吗？
      answers: [{en: "Yes, always", zh: 一定会}, {en: Not necessarily, zh: 不一定}]
      right: 2
      why:
        en: >-
          Each server notifies its own clients when it applies the transaction, and the servers do that at
          slightly different times.
        zh: 每台服务器在应用这个事务时通知自己的客户端，而各台服务器应用事务的时刻略有先后。
  - title: {en: The barrier opens, zh: 屏障打开}
    text:
      en: >-
        Client C creates /barrier/ready, and each client starts when it receives NodeCreated. The barrier
        guarantees that no client starts before all have arrived, not that all start at the same time.
      zh: 客户端 C 创建 /barrier/ready，各客户端收到 NodeCreated 后开始工作。屏障保证的是全部到齐之前没有谁会开始，而不是大家在同一时刻开始。
    show: clients
    do: "C: create /barrier/ready"
    until:
      - A receives NodeCreated /barrier/ready
      - B receives NodeCreated /barrier/ready
      - C receives NodeCreated /barrier/ready
    slower: 300
    labels:
      A: {en: working, zh: 开始工作}
      B: {en: working, zh: 开始工作}
      C: {en: working, zh: 开始工作}
end: all serve
