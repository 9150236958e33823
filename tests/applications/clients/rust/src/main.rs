//! Runs the client scenarios of tests/interop/node/client.js with the crate zookeeper-client:
//!
//!     client HOST:PORT,HOST:PORT,HOST:PORT SCENARIO
//!
//! The scenario "basics" uses each kind of request, and the crate's lock. The scenario "reconnect" prints "ready", waits for a
//! line on its input while the leader is killed, and continues the same session. Both print "done", or exit at the first failure.
use std::time::Duration;

use zookeeper_client::{
    Acls, AddWatchMode, Client, CreateMode, CreateOptions, Error, EventType, LockPrefix, MultiReadResult,
    MultiWriteError, MultiWriteResult,
};

type Outcome = Result<(), Box<dyn std::error::Error>>;

const PERSISTENT: CreateOptions = CreateMode::Persistent.with_acls(Acls::anyone_all());
const EPHEMERAL: CreateOptions = CreateMode::Ephemeral.with_acls(Acls::anyone_all());

async fn connect(servers: &str) -> Result<Client, Error> {
    Client::connector().with_session_timeout(Duration::from_secs(40)).connect(servers).await
}

async fn values(client: &Client) -> Outcome {
    client.create("/n", b"one", &PERSISTENT).await?;
    assert_eq!(client.create("/n", b"", &PERSISTENT).await.unwrap_err(), Error::NodeExists);

    let (data, stat, watcher) = client.get_and_watch_data("/n").await?;
    assert_eq!((data.as_slice(), stat.version), (&b"one"[..], 0));

    let stat = client.set_data("/n", b"three", Some(0)).await?;
    assert_eq!((stat.version, stat.data_length), (1, 5));
    let event = watcher.changed().await;
    assert_eq!((event.event_type, event.path.as_str(), event.zxid), (EventType::NodeDataChanged, "/n", stat.mzxid));
    assert_eq!(client.set_data("/n", b"", Some(0)).await.unwrap_err(), Error::BadVersion);
    Ok(())
}

async fn children(client: &Client) -> Outcome {
    let (names, watcher) = client.list_and_watch_children("/n").await?;
    assert!(names.is_empty());

    let (stat, _) = client.create("/n/e", b"", &EPHEMERAL).await?;
    assert_eq!(stat.ephemeral_owner, client.session_id().0);
    assert_eq!(watcher.changed().await.event_type, EventType::NodeChildrenChanged);
    assert_eq!(client.create("/n/e/x", b"", &PERSISTENT).await.unwrap_err(), Error::NoChildrenForEphemerals);
    assert_eq!(client.list_ephemerals("/n").await?, ["/n/e"]);

    let sequential = CreateMode::PersistentSequential.with_acls(Acls::anyone_all());
    assert_eq!(client.create("/n/s-", b"", &sequential).await?.1.into_i64(), 1);
    client.create("/n/c", b"", &CreateMode::Container.with_acls(Acls::anyone_all())).await?;
    client.create("/n/ttl", b"", &PERSISTENT.with_ttl(Duration::from_secs(3600))).await?;
    assert_eq!(client.count_descendants_number("/n").await?, 4);
    assert_eq!(client.delete("/n", None).await.unwrap_err(), Error::NotEmpty);
    Ok(())
}

async fn transactions(client: &Client) -> Outcome {
    let mut watcher = client.watch("/n", AddWatchMode::PersistentRecursive).await?;
    let mut writer = client.new_multi_writer();
    writer.add_create("/n/t", b"1", &PERSISTENT)?;
    writer.add_set_data("/n/t", b"2", Some(0))?;
    writer.add_check_version("/n", 1)?;
    let results = writer.commit().await?;
    assert!(matches!(&results[0], MultiWriteResult::Create { path, stat } if path == "/n/t" && stat.data_length == 1));
    for expected in [EventType::NodeCreated, EventType::NodeDataChanged] {
        let event = watcher.changed().await;
        assert_eq!((event.event_type, event.path.as_str()), (expected, "/n/t"));
    }
    drop(watcher);

    writer.add_delete("/n/t", None)?;
    writer.add_check_version("/n", 77)?;
    assert_eq!(
        writer.commit().await.unwrap_err(),
        MultiWriteError::OperationFailed { index: 1, source: Error::BadVersion }
    );

    let mut reader = client.new_multi_reader();
    reader.add_get_data("/n/t")?;
    reader.add_get_children("/missing")?;
    let results = reader.commit().await?;
    assert!(matches!(&results[0], MultiReadResult::Data { data, .. } if data == b"2"));
    assert!(matches!(&results[1], MultiReadResult::Error { err: Error::NoNode }));
    Ok(())
}

async fn access(client: &Client, servers: &str) -> Outcome {
    let owner = connect(servers).await?;
    owner.auth("digest", b"ann:secret").await?;
    assert!(owner.list_auth_users().await?.iter().any(|each| each.user() == "ann"));
    owner.create("/private", b"mine", &CreateMode::Persistent.with_acls(Acls::creator_all())).await?;
    assert_eq!(owner.get_acl("/private").await?.0[0].scheme(), "digest");

    client.sync("/").await?;
    assert_eq!(client.get_data("/private").await.unwrap_err(), Error::NoAuth);
    Ok(())
}

/// A write through the lock succeeds only while the lock's znode exists.
async fn lock(client: &Client) -> Outcome {
    client.create("/lock", b"", &PERSISTENT).await?;
    let lock = client.lock(LockPrefix::new_curator("/lock", "lock-")?, b"", Acls::anyone_all()).await?;
    lock.set_data("/n", b"locked", None).await?;

    client.delete(lock.lock_path(), None).await?;
    assert_eq!(lock.set_data("/n", b"late", None).await.unwrap_err(), Error::RuntimeInconsistent);
    assert_eq!(client.get_data("/n").await?.0, b"locked");
    Ok(())
}

async fn reconnect(client: &Client) -> Outcome {
    let session = client.session_id().0;
    client.create("/r", b"mine", &EPHEMERAL).await?;
    let (_, watcher) = client.check_and_watch_stat("/later").await?;
    println!("ready");
    std::io::stdin().read_line(&mut String::new())?;

    let stat = loop {
        match client.set_data("/r", b"still", None).await {
            Err(Error::ConnectionLoss) => continue,
            result => break result?,
        }
    };
    assert_eq!(stat.ephemeral_owner, session);

    client.create("/later", b"", &EPHEMERAL).await?;
    assert_eq!(watcher.changed().await.event_type, EventType::NodeCreated);
    Ok(())
}

#[tokio::main]
async fn main() -> Outcome {
    let arguments: Vec<String> = std::env::args().collect();
    let client = connect(&arguments[1]).await?;

    if arguments[2] == "basics" {
        values(&client).await?;
        children(&client).await?;
        transactions(&client).await?;
        access(&client, &arguments[1]).await?;
        lock(&client).await?;
    } else {
        reconnect(&client).await?;
    }
    println!("done");
    Ok(())
}
