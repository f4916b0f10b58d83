package com.rechain.dao.platform.storage.sql;

import io.quarkus.arc.Arc;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;

/** Runs work once the current transaction has committed and returned its connection. */
public final class AfterCommit implements Synchronization {
    private final Runnable work;

    private AfterCommit(Runnable work) {
        this.work = work;
    }

    /**
     * Runs {@code work} on this thread after the commit, and not at all after a rollback.
     *
     * @throws IllegalStateException if there is no transaction
     */
    public static void run(Runnable work) {
        try {
            Transaction transaction =
                    Arc.container().instance(TransactionManager.class).get().getTransaction();
            if (transaction == null) {
                throw new IllegalStateException(
                        "Work for after a commit was added outside a transaction");
            }
            // Not an interposed synchronization: those run while the connection is still taken.
            transaction.registerSynchronization(new AfterCommit(work));
        } catch (RollbackException _) {
            // The transaction will not commit.
        } catch (SystemException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void beforeCompletion() {}

    @Override
    public void afterCompletion(int status) {
        if (status == Status.STATUS_COMMITTED) {
            work.run();
        }
    }
}
