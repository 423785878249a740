package org.nakhoda.dist.output;

import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.nakhoda.api.text.ControlCharacterSanitizer;

/**
 * The log format of the master, the agent and the supervisor. Only the first line of a record starts in the first column, so text in a message
 * or an exception cannot pose as another record. Control characters are escaped.
 */
public final class LogFormatter extends SimpleFormatter {
    /** For a process that has no logging configuration file. */
    public static void install(Logger logger) {
        for (Handler handler : logger.getHandlers()) {
            handler.setFormatter(new LogFormatter());
        }
    }

    @Override
    public String format(LogRecord record) {
        return ControlCharacterSanitizer.escaped(super.format(record).stripTrailing())
                        .replace("\n", "\n    ") + "\n";
    }
}
