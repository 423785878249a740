package org.nakhoda.api.json;

import java.util.function.Supplier;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.ScannerException;
import org.snakeyaml.engine.v2.scanner.Scanner;
import org.snakeyaml.engine.v2.scanner.ScannerImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.tokens.Token;

/**
 * Lets tabs separate tokens as blanks do, which YAML allows and the library's scanner does not. A tab that indents stays a fault,
 * except between brackets, where nothing is told by indentation.
 */
final class TabTolerantYamlScanner implements Scanner {
    private final StreamReader reader;
    private final Scanner scanner;
    /** How many brackets are open around the last token that was given out. */
    private int brackets;

    TabTolerantYamlScanner(LoadSettings settings, StreamReader reader) {
        this.reader = reader;
        this.scanner = new ScannerImpl(settings, reader);
    }

    /** The scanner stops at a tab before it has changed anything, and goes on behind it when it is asked again. */
    private <T> T passingTabs(Supplier<T> question) {
        while (true) {
            try {
                return question.get();
            } catch (ScannerException e) {
                if (reader.peek() != '\t' || !separates()) {
                    throw e;
                }
                while (reader.peek() == '\t' || reader.peek() == ' ') {
                    reader.forward();
                }
            }
        }
    }

    /** Whether the tab at which the reader stands follows something on its line that does not begin a block. */
    private boolean separates() {
        int before = before(reader.getMark().orElseThrow());
        return switch (before) {
            case '\n', '\r', 0 -> brackets > 0;
            case '-', '?' -> false;
            default -> true;
        };
    }

    /** The last character before a place that is no blank; 0 at the beginning. Between brackets a new line is a blank, too. */
    private static int before(Mark mark) {
        int[] text = mark.getBuffer();
        int at = mark.getPointer() - 1;
        while (at >= 0 && (text[at] == ' ' || text[at] == '\t')) {
            at--;
        }
        int last = at < 0 ? 0 : text[at];
        while (at >= 0 && Character.isWhitespace(text[at])) {
            at--;
        }
        boolean opened = at >= 0 && (text[at] == '{' || text[at] == '[' || text[at] == ',');
        return opened ? text[at] : last;
    }

    @Override
    public boolean checkToken(Token.ID choice) {
        return passingTabs(() -> scanner.checkToken(choice));
    }

    @Override
    public boolean checkToken(Token.ID... choices) {
        return passingTabs(() -> scanner.checkToken(choices));
    }

    @Override
    public Token peekToken() {
        return passingTabs(scanner::peekToken);
    }

    @Override
    public boolean hasNext() {
        return passingTabs(scanner::hasNext);
    }

    @Override
    public Token next() {
        Token token = passingTabs(scanner::next);
        switch (token.getTokenId()) {
            case FlowMappingStart, FlowSequenceStart -> brackets++;
            case FlowMappingEnd, FlowSequenceEnd -> brackets--;
            default -> {}
        }
        return token;
    }

    @Override
    public void resetDocumentIndex() {
        scanner.resetDocumentIndex();
    }
}
