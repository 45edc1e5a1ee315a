using Markdig;
using Markdig.Parsers;
using Markdig.Renderers;
using Markdig.Syntax;

namespace CalCities.Collab.Threads;

/// <summary>A quote is the lines that begin with "&gt;", as in mail. Plain Markdown would add the answer below them to it.</summary>
internal sealed class QuotedLines : IMarkdownExtension
{
    public void Setup(MarkdownPipelineBuilder pipeline) => pipeline.BlockParsers.Replace<QuoteBlockParser>(new Parser());

    public void Setup(MarkdownPipeline pipeline, IMarkdownRenderer renderer)
    {
    }

    private sealed class Parser : QuoteBlockParser
    {
        public override BlockState TryContinue(BlockProcessor processor, Block block)
        {
            var state = base.TryContinue(processor, block);
            if (state == BlockState.None)
                processor.Close(block);
            return state;
        }
    }
}
