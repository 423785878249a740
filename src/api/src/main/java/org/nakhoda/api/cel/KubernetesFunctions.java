package org.nakhoda.api.cel;

/** All functions that Kubernetes adds to the language for custom resources. */
final class KubernetesFunctions {
    private KubernetesFunctions() {}

    static FunctionLibrary all() {
        FunctionLibrary library = new FunctionLibrary();
        ListFunctions.addTo(library);
        SortBy.addTo(library);
        RegexAndFormatFunctions.addTo(library);
        UrlFunctions.addTo(library);
        IpAndCidrFunctions.addTo(library);
        QuantityFunctions.addTo(library);
        FormatFunctions.addTo(library);
        SemverFunctions.addTo(library);
        return library;
    }
}
