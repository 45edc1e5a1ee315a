using CalCities.Collab;

[assembly: TestCollectionOrderer<TestOrder>]
[assembly: TestClassOrderer<TestOrder>]
[assembly: TestMethodOrderer<TestOrder>]
[assembly: TestCaseOrderer<TestOrder>]
