package fencepost.kafka;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.analysis.IMethodCoverage;
import org.jacoco.core.tools.ExecFileLoader;

/** Takes the method list and JaCoCo's output. Prints each line with branches: protocol, place, covered and total. */
final class BranchCoverage {
    private BranchCoverage() {
    }

    public static void main(String[] arguments) throws IOException {
        ExecFileLoader execution = new ExecFileLoader();
        execution.load(new File(arguments[1]));
        for (MeasuredClass measured : MeasuredClass.read(Path.of(arguments[0]))) {
            Analyzer analyzer = new Analyzer(execution.getExecutionDataStore(), coverage -> coverage.getMethods().stream()
                .filter(method -> measured.selects(method.getName(), method.getDesc()))
                .forEach(method -> print(measured, method)));
            analyzer.analyzeClass(measured.bytes(), measured.name());
        }
    }

    private static void print(MeasuredClass measured, IMethodCoverage method) {
        for (int line = method.getFirstLine(); line <= method.getLastLine(); line++) {
            ICounter branches = method.getLine(line).getBranchCounter();
            if (branches.getTotalCount() > 0) {
                System.out.printf("%s %s.%s:%d %d %d%n", measured.protocol(), measured.simpleName(),
                    MeasuredClass.sourceMethod(method.getName()), line, branches.getCoveredCount(), branches.getTotalCount());
            }
        }
    }
}
