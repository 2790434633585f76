package io.swell.redis;

import io.swell.Swell;
import io.swell.worker.QueueWorker;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.resps.StreamEntry;

/** The program of docs/workers/queues.md#a-worker-on-redis. */
public class MailWorker {

    public static void main(String[] args) {
        RedisClient redis = RedisClient.create(args[0]);

        Swell.node()
                .worker("mail", replica -> QueueWorker.of(new RedisQueue(redis, "mails", "senders"), MailWorker::send))
                .start();
    }

    static void send(StreamEntry job) {
        System.out.println("sent a mail to " + job.getFields().get("to"));
    }
}
