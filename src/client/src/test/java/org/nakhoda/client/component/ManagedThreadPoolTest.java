package org.nakhoda.client.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ManagedThreadPoolTest {
    /** Those that the server's factory has made and that have not run to their end. */
    private final Set<Thread> listed = ConcurrentHashMap.newKeySet();

    private Thread listing(Runnable work) {
        Thread thread = new Thread(() -> {
            work.run();
            listed.remove(Thread.currentThread());
        });
        listed.add(thread);
        return thread;
    }

    @Test
    void a_thread_that_is_being_made_when_the_pool_closes_leaves_the_servers_list_without_doing_its_task()
            throws Exception {
        CompletableFuture<Void> making = new CompletableFuture<>();
        CompletableFuture<Void> closing = new CompletableFuture<>();
        AtomicBoolean done = new AtomicBoolean();
        ManagedThreadPool threads = new ManagedThreadPool("part", work -> {
            if (!listed.isEmpty()) {
                making.complete(null);
                closing.join();
            }
            return listing(work);
        });
        threads.execute(() -> {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                closing.complete(null);
            }
        });
        CompletableFuture<Void> late = CompletableFuture.runAsync(() -> threads.execute(() -> done.set(true)));
        making.join();

        threads.close();

        assertThatThrownBy(late::join).hasCauseInstanceOf(RejectedExecutionException.class);
        assertThat(listed).isEmpty();
        assertThat(done).isFalse();
    }
}
