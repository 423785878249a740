package org.nakhoda.dist.doctor;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.nakhoda.host.UserErrorException;

/** A named condition that has to hold. */
public record PreflightCheck(String name, Check question) {
    /** What is wrong and what to do about it, a sentence each; empty if all is well. */
    public interface Check {
        List<String> faults() throws Exception;
    }

    /** For a question with one fault at most. */
    interface SingleCheck {
        Optional<String> fault() throws Exception;
    }

    static PreflightCheck one(String name, SingleCheck doubt) {
        return new PreflightCheck(name, () -> doubt.fault().stream().toList());
    }

    /** A check that cannot be made has failed, too. */
    public List<String> faults() throws InterruptedException {
        try {
            return question.faults();
        } catch (InterruptedException e) {
            throw e;
        } catch (UserErrorException e) {
            return List.of(e.getMessage());
        } catch (IOException e) {
            return List.of("the check could not be run: " + e);
        } catch (Exception e) {
            throw new IllegalStateException("the " + name + " check failed unexpectedly", e);
        }
    }

    /** @throws UserErrorException with the faults of all that fail */
    public static void require(List<PreflightCheck> checks) throws UserErrorException, InterruptedException {
        StringBuilder faults = new StringBuilder();
        for (PreflightCheck check : checks) {
            check.faults().forEach(fault -> faults.append(faults.isEmpty() ? "" : "\n")
                    .append(fault));
        }
        if (!faults.isEmpty()) {
            throw new UserErrorException(faults.toString());
        }
    }
}
